package io.nemcon.xa.undo.proof;

/**
 * One column.
 *
 * @param name as SQL writes it, with its quotes
 * @param more what stands behind the type: a default, an expression
 * @param given whether statements may give it a value
 * @param steady whether the same statements leave the same value in each copy of the database: not so for what the
 *     clock says
 */
record MadeColumn(String name, Kind kind, boolean nullable, String more, boolean given, boolean steady) {

    static MadeColumn of(String name, Kind kind) {
        return new MadeColumn(name, kind, true, "", true, true);
    }

    MadeColumn required() {
        return new MadeColumn(name, kind, false, more, given, steady);
    }

    MadeColumn with(String message) {
        return new MadeColumn(name, kind, nullable, message, given, steady);
    }

    MadeColumn notGiven() {
        return new MadeColumn(name, kind, nullable, more, false, steady);
    }

    MadeColumn unsteady() {
        return new MadeColumn(name, kind, nullable, more, given, false);
    }

    boolean mustBeGiven() {
        return given && !nullable && more.isEmpty() || countsInGaps();
    }

    /**
     * MariaDB goes on counting behind any number that was ever inserted, also by an undo: then copies would number
     * their rows apart.
     */
    boolean countsInGaps() {
        return given && more.equals("auto_increment");
    }

    String definition() {
        return name + " " + kind.sql() + (more.isEmpty() ? "" : " " + more) + (nullable ? "" : " not null");
    }
}

package io.nemcon.xa.undo.proof;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A database with a made-up schema whose tables are all guarded, as its DBA sees it. */
final class Stage implements AutoCloseable {

    /** What the application would see of its first rows. */
    final List<String> firstRows = new ArrayList<>();

    private final Schema schema;
    private final Connection dba;

    Stage(TestServer engine, String database, Schema schema, boolean rowsFirst) throws SQLException {
        this.schema = schema;
        engine.make(database);
        dba = engine.connect(database);
        try {
            for (String sql : schema.statements()) {
                TestServer.run(dba, sql);
            }
            if (!rowsFirst) {
                engine.install(database);
            }
            for (String row : schema.rows()) {
                firstRows.add(new Deed.Run(row).tried(dba));
            }
            if (rowsFirst) {
                engine.install(database);
            }
        } catch (SQLException e) {
            throw new AssertionError(e.getMessage() + "\n" + schema, e);
        }
    }

    Contents contents() throws SQLException {
        return Contents.of(dba, schema);
    }

    /** Without what differs between copies of the database for good reasons. */
    Contents steadyContents() throws SQLException {
        return Contents.steady(dba, schema);
    }

    /** Anybody may write every row. */
    void requireNoGuards() throws SQLException {
        dba.setAutoCommit(false);
        for (MadeTable table : schema.tables()) {
            TestServer.run(
                    dba,
                    "update " + table.name() + " set " + table.n().name() + " = "
                            + table.n().name());
        }
        dba.rollback();
        dba.setAutoCommit(true);
    }

    /** Children without a parent: nobody may have looked while old rows were put back. H2 makes some by itself. */
    long orphans() throws SQLException {
        long orphans = 0;
        for (MadeTable table : schema.tables()) {
            for (MadeTable.Reference reference : table.references()) {
                String query = reference.orphans(table.name());
                try (var statement = dba.createStatement();
                        var rows = statement.executeQuery(query)) {
                    rows.next();
                    orphans += rows.getLong(1);
                }
            }
        }
        return orphans;
    }

    // ---- what has to be true

    static void same(String what, Contents is, Contents expected) {
        String difference = is.unlike(expected);
        require(difference.isEmpty(), what + " is not as it should be:\n" + difference);
    }

    static void same(String what, Object is, Object expected) {
        require(is.equals(expected), what + ":\n  " + is + "\nand it should be\n  " + expected);
    }

    static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new AssertionError(otherwise);
        }
    }

    /** A failure with all that somebody needs to see it again by hand. */
    AssertionError failed(Throwable failure, String when, List<?> deeds, Contents before) {
        return new AssertionError(
                failure.getMessage() + "\n" + when + ":\n"
                        + deeds.stream().map(Object::toString).collect(Collectors.joining("\n")) + "\n\n" + schema
                        + "-- the rows before\n" + before.unlike(Contents.NONE),
                failure);
    }

    @Override
    public void close() throws SQLException {
        dba.close();
    }
}

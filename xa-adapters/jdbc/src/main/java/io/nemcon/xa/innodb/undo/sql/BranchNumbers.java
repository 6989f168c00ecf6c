package io.nemcon.xa.innodb.undo.sql;

import java.util.List;

/** SQL for the numbers by which a redo log identifies branches and orders them. */
public enum BranchNumbers {
    /** MariaDB's sequence. */
    SEQUENCE {
        @Override
        public String unique() {
            return "NEXTVAL(nemcon_number)";
        }

        @Override
        public String drawPlace() {
            return "";
        }

        @Override
        public String place() {
            return unique();
        }

        @Override
        public List<String> raiseTo(long place) {
            return List.of("DO SETVAL(nemcon_number, " + place + ")");
        }
    },

    /** MySQL's counter. Its rows for the server -1 exist only to move it, and are deleted at once. */
    AUTO_INCREMENT {
        /** Writes nothing, so a transaction that only reads stays one. These numbers are far above the counter's. */
        @Override
        public String unique() {
            return "UUID_SHORT() & 0x7FFFFFFFFFFFFFFF | 0x4000000000000000";
        }

        /** A prepared branch keeps its locks across a restart, so its row has a key that no later session uses. */
        @Override
        public String drawPlace() {
            return "INSERT INTO nemcon_number (server, connection) VALUES (-1, @nemcon_keeps);"
                    + " DELETE FROM nemcon_number WHERE server = -1 AND connection = @nemcon_keeps; ";
        }

        @Override
        public String place() {
            return "LAST_INSERT_ID()";
        }

        @Override
        public List<String> raiseTo(long place) {
            return List.of(
                    "REPLACE INTO nemcon_number (server, connection, number) VALUES (-1, 0, " + place + ")",
                    "DELETE FROM nemcon_number WHERE server = -1 AND connection = 0");
        }
    };

    /** Expression for a number that no other branch has. */
    public abstract String unique();

    /** Statements that have to run before {@link #place}; may be empty. */
    public abstract String drawPlace();

    /** Expression for the branch's place in the order of votes. */
    public abstract String place();

    /** Statements after which no place up to this one is given out. They do nothing if that is so already. */
    public abstract List<String> raiseTo(long place);
}

package io.nemcon.xa.h2;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import org.h2.api.ErrorCode;
import org.jspecify.annotations.Nullable;

/** Calls what undo mode has inside the database. */
final class H2Functions {

    /** Error codes where the undo log is not installed. */
    private static final List<Integer> MISSING = List.of(ErrorCode.SCHEMA_NOT_FOUND_1, ErrorCode.FUNCTION_NOT_FOUND_1);

    private H2Functions() {}

    static boolean areMissing(SQLException error) {
        return MISSING.contains(error.getErrorCode());
    }

    /** A branch's id as the functions take it. */
    static byte[] id(BranchId branch) {
        byte[] gtrid = branch.gtrid().toBytes();
        byte[] id = Arrays.copyOf(gtrid, Gtrid.LENGTH_BYTES + BranchId.BQUAL_LENGTH_BYTES);
        System.arraycopy(branch.bqual(), 0, id, gtrid.length, BranchId.BQUAL_LENGTH_BYTES);
        return id;
    }

    static byte[] ids(List<BranchId> branches) {
        int length = Gtrid.LENGTH_BYTES + BranchId.BQUAL_LENGTH_BYTES;
        byte[] ids = new byte[length * branches.size()];
        for (int i = 0; i < branches.size(); i++) {
            System.arraycopy(id(branches.get(i)), 0, ids, i * length, length);
        }
        return ids;
    }

    /** Calls a function. Returns a text, a number or an array; null for NULL. */
    static @Nullable Object call(Connection connection, String function, Object... arguments) throws SQLException {
        String marks = arguments.length == 0 ? "" : "?" + ", ?".repeat(arguments.length - 1);
        try (PreparedStatement call = connection.prepareStatement("CALL NEMCON." + function + "(" + marks + ")")) {
            for (int i = 0; i < arguments.length; i++) {
                call.setObject(i + 1, arguments[i]);
            }
            try (ResultSet rows = call.executeQuery()) {
                rows.next();
                Object answer = rows.getObject(1);
                return answer instanceof Array array ? array.getArray() : answer;
            }
        }
    }

    static String text(Connection connection, String function, Object... arguments) throws SQLException {
        Object answer = call(connection, function, arguments);
        return answer == null ? "" : answer.toString();
    }

    static List<String> texts(Connection connection, String function, Object... arguments) throws SQLException {
        return call(connection, function, arguments) instanceof Object[] answer
                ? Arrays.stream(answer).map(String::valueOf).toList()
                : List.of();
    }
}

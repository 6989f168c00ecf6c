package io.nemcon.xa.h2.undo;

import java.sql.SQLException;
import java.util.List;
import org.h2.engine.Right;
import org.h2.engine.SessionLocal;
import org.h2.engine.User;
import org.h2.table.Table;

/**
 * Checks who may end branches. In H2 everybody who can log in may call every function, so the functions check it
 * themselves.
 */
final class LetIn {

    private static final List<Integer> WRITING = List.of(Right.INSERT, Right.UPDATE, Right.DELETE);

    private LetIn() {}

    /** True for administrators, for users with rights on the undo log, and for all who may write a guarded table. */
    static boolean is(SessionLocal session, OpenDatabase database) {
        User user = session.getUser();
        Table rows = BranchTable.of(session);
        return user.isAdmin()
                || rows != null && user.hasTableRight(rows, Right.SELECT)
                || database.tables(session).stream()
                        .anyMatch(one -> WRITING.stream().anyMatch(right -> user.hasTableRight(one.table, right)));
    }

    static void require(SessionLocal session, OpenDatabase database) throws SQLException {
        if (!is(session, database)) {
            throw UndoErrors.notLetIn(session.getUser().getName());
        }
    }
}

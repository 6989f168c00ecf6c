package io.nemcon.client.xa;

import java.io.IOException;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTransientConnectionException;
import javax.transaction.xa.XAException;

/** Interprets XA error codes, allowing for drivers that use them unreliably. */
public final class XaCodes {

    private XaCodes() {}

    /** Wraps a driver's unchecked exception as XAER_RMERR, which says just as little about the outcome. */
    static XAException wrapAsRmError(RuntimeException failure) {
        XAException failed = new XAException(XAException.XAER_RMERR);
        failed.initCause(failure);
        return failed;
    }

    /** Whether the code is an XA_RB*: the resource says that it has rolled back. */
    public static boolean isRollback(XAException failed) {
        return failed.errorCode >= XAException.XA_RBBASE && failed.errorCode <= XAException.XA_RBEND;
    }

    /** Whether the resource has answered a rollback by saying that it has rolled back, or has no such branch. */
    static boolean isGoneAfterRollback(XAException failed) {
        return isRollback(failed) || failed.errorCode == XAException.XAER_NOTA;
    }

    /**
     * Whether a one-phase commit certainly did not happen. The resource said so by XA_RB*, or the database by a
     * SQLSTATE of integrity violation (23) or transaction rollback (40), except 40003, which means that the result is
     * unknown.
     */
    static boolean isOnePhaseCommitRejected(XAException failed) {
        if (isRollback(failed)) {
            return true;
        }
        for (Throwable cause = failed.getCause(); cause != null; cause = cause.getCause()) {
            if (cause instanceof SQLException sql && sql.getSQLState() != null) {
                String state = sql.getSQLState();
                return state.startsWith("23") || state.startsWith("40") && !state.equals("40003");
            }
        }
        return false;
    }

    /**
     * Whether the resource itself responded that a commit in phase two was not done (XA 3.3, xa_commit). The outcome is
     * unknown after a broken connection, a code that XA does not define, or an unchecked exception.
     */
    static boolean isPhaseTwoCommitRejected(XAException failed) {
        return switch (failed.errorCode) {
            case XAException.XAER_RMERR, XAException.XAER_NOTA, XAException.XAER_PROTO, XAException.XAER_INVAL ->
                !leavesOutcomeUnknown(failed);
            default -> isRollback(failed);
        };
    }

    /**
     * Whether the failure may be due to a lost response. Drivers report that as XAER_RMERR too (PostgreSQL for 57P01).
     */
    private static boolean leavesOutcomeUnknown(XAException failed) {
        for (Throwable cause = failed.getCause(); cause != null; cause = cause.getCause()) {
            if (cause instanceof RuntimeException
                    || cause instanceof IOException
                    || cause instanceof SQLRecoverableException
                    || cause instanceof SQLNonTransientConnectionException
                    || cause instanceof SQLTransientConnectionException) {
                return true;
            }
            if (cause instanceof SQLException sql
                    && sql.getSQLState() != null
                    && leavesOutcomeUnknown(sql.getSQLState())) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether a SQLSTATE leaves the result open: connection exceptions, an operator's intervention, a system error, and
     * 40003, which means that the result is unknown.
     */
    private static boolean leavesOutcomeUnknown(String state) {
        return state.startsWith("08") || state.startsWith("57") || state.startsWith("58") || state.equals("40003");
    }

    /** Describes the failure: its code, and what the driver says. */
    public static String describe(String call, XAException failed) {
        StringBuilder text = new StringBuilder(call + " failed with " + codeName(failed.errorCode));
        Throwable source = failed;
        if (failed.getMessage() == null && failed.getCause() != null) {
            source = failed.getCause();
        }
        if (source.getMessage() != null) {
            text.append(" (").append(source.getMessage()).append(')');
        }
        return text.toString();
    }

    private static String codeName(int code) {
        return switch (code) {
            case XAException.XAER_ASYNC -> "XAER_ASYNC";
            case XAException.XAER_RMERR -> "XAER_RMERR";
            case XAException.XAER_NOTA -> "XAER_NOTA";
            case XAException.XAER_INVAL -> "XAER_INVAL";
            case XAException.XAER_PROTO -> "XAER_PROTO";
            case XAException.XAER_RMFAIL -> "XAER_RMFAIL";
            case XAException.XAER_DUPID -> "XAER_DUPID";
            case XAException.XAER_OUTSIDE -> "XAER_OUTSIDE";
            case XAException.XA_HEURHAZ -> "XA_HEURHAZ";
            case XAException.XA_HEURCOM -> "XA_HEURCOM";
            case XAException.XA_HEURRB -> "XA_HEURRB";
            case XAException.XA_HEURMIX -> "XA_HEURMIX";
            case XAException.XA_RETRY -> "XA_RETRY";
            case XAException.XA_RBROLLBACK -> "XA_RBROLLBACK";
            case XAException.XA_RBCOMMFAIL -> "XA_RBCOMMFAIL";
            case XAException.XA_RBDEADLOCK -> "XA_RBDEADLOCK";
            case XAException.XA_RBINTEGRITY -> "XA_RBINTEGRITY";
            case XAException.XA_RBOTHER -> "XA_RBOTHER";
            case XAException.XA_RBPROTO -> "XA_RBPROTO";
            case XAException.XA_RBTIMEOUT -> "XA_RBTIMEOUT";
            case XAException.XA_RBTRANSIENT -> "XA_RBTRANSIENT";
            default -> "unknown code " + code;
        };
    }
}

package io.nemcon.server.metrics;

import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.CommandCodec;
import io.nemcon.node.LedgerProtocol;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicReferenceArray;

/** Names the kinds of requests. Thread-safe. */
final class RequestKinds {

    private static final String UNKNOWN = "unknown";

    /** Names of commands by the first byte, which tells what they are. So only the first one of a kind is decoded. */
    private final AtomicReferenceArray<String> commands = new AtomicReferenceArray<>(256);

    String of(int method, byte[] payload) {
        return switch (method) {
            case LedgerProtocol.PROPOSE -> ofCommand(payload);
            case LedgerProtocol.QUERY, LedgerProtocol.READ -> "read";
            case LedgerProtocol.HEARTBEAT -> "heartbeat";
            case LedgerProtocol.INQUIRE -> "inquire";
            case LedgerProtocol.NODE_STATUS -> "node_status";
            case LedgerProtocol.COMMIT_JOINED, LedgerProtocol.AWAIT_PHASE_TWO -> "commit_joined";
            case LedgerProtocol.VOTE, LedgerProtocol.ACKNOWLEDGE, LedgerProtocol.REQUEST_VOTES -> "vote";
            case LedgerProtocol.CALLS -> "call";
            case LedgerProtocol.MEMBERS, LedgerProtocol.MEMBERS_BY -> "members";
            case LedgerProtocol.EVENTS -> "events";
            case LedgerProtocol.BACKUP -> "backup";
            case LedgerProtocol.REPORT,
                    LedgerProtocol.CLIENT_VERSION,
                    LedgerProtocol.SESSION_CLIENTS,
                    LedgerProtocol.INSTANCE_DETAILS,
                    LedgerProtocol.REMOVE_INSTANCE,
                    LedgerProtocol.REPORTS,
                    LedgerProtocol.REPORT_HISTORY,
                    LedgerProtocol.REPORT_OUTBOX,
                    LedgerProtocol.OUTBOX_PROBLEMS -> "report";
            case LedgerProtocol.REPORT_WAITS, LedgerProtocol.ROW_WAITS -> "waits";
            case LedgerProtocol.WATCH, LedgerProtocol.UNWATCH -> "watch";
            default -> UNKNOWN;
        };
    }

    private String ofCommand(byte[] command) {
        if (command.length == 0) {
            return UNKNOWN;
        }
        int tag = command[0] & 0xff;
        String known = commands.get(tag);
        if (known != null) {
            return known;
        }
        try {
            String name = nameOf(CommandCodec.decode(command));
            commands.set(tag, name);
            return name;
        } catch (MalformedBytesException refused) {
            return UNKNOWN;
        }
    }

    /** Returns the name of the command's class, as in {@code open_session}. */
    private static String nameOf(Command command) {
        Object body = command;
        if (command instanceof Command.FromSession request) {
            body = request.body();
        } else if (command instanceof Command.FromOperator request) {
            body = request.body();
        }
        return body.getClass()
                .getSimpleName()
                .replaceAll("(?<=[a-z])(?=[A-Z])", "_")
                .toLowerCase(Locale.ROOT);
    }
}

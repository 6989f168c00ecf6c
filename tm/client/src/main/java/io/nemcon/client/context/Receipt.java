package io.nemcon.client.context;

import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * What a service says, in the header {@value #HEADER} of its reply, about the transaction of one call. Immutable.
 *
 * @param call the number of that call
 * @param participants if it has joined: the service itself, and then all others that it knows of
 * @param changedNothing whether this call is known to have written nothing, even if an earlier one has
 */
public record Receipt(long call, Kind kind, List<Participant> participants, boolean changedNothing) {

    /** Name of the reply's header. */
    public static final String HEADER = "nemcon-receipt";

    /** Follows the participants. Earlier releases skip it as a participant that they can't read. */
    private static final String CHANGED_NOTHING = "_unchanged";

    /** What the service did with the call. */
    public enum Kind {
        /** It served the call in the transaction. */
        JOINED,
        /** It is not configured to join transactions for such calls. */
        DECLINED,
        /** It did no work, because it is shutting down. Another instance can serve the call. */
        STOPPING,
        /** It did no work, because another instance has written in the transaction. That one can serve the call. */
        MISDIRECTED,
        /** It is set never to join, so its work is meant to commit independently. */
        INDEPENDENT
    }

    public Receipt {
        participants = List.copyOf(participants);
    }

    /** Creates the receipt of a call that may have written. */
    public Receipt(long call, Kind kind, List<Participant> participants) {
        this(call, kind, participants, false);
    }

    /** Creates the receipt of a call that was not served in its transaction. */
    public Receipt(long call, Kind kind) {
        this(call, kind, List.of());
    }

    /** Whether the call may be sent to another instance of the service. */
    public boolean asksForAnotherInstance() {
        return kind == Kind.STOPPING || kind == Kind.MISDIRECTED;
    }

    /** Returns the header's value. */
    public String toHeader() {
        String list = Participant.format(participants);
        boolean fits = list.length() + CHANGED_NOTHING.length() <= Participant.LIST_LENGTH_MAX;
        return start(call, kind) + list + (changedNothing && fits ? CHANGED_NOTHING : "");
    }

    /** Earlier releases read an independent call as a declined one, with a participant that they skip. */
    private static String start(long call, Kind kind) {
        return HexFormat.of().toHexDigits(call) + "-"
                + (kind == Kind.INDEPENDENT ? "declined-never_" : kind.name().toLowerCase(Locale.ROOT) + "-");
    }

    /** Returns null if the header is missing, can't be read, or was passed on from the reply to another call. */
    public static @Nullable Receipt parse(@Nullable String header, NumberedCall call) {
        Receipt receipt = null;
        for (Kind kind :
                Kind.values()) { // The start of INDEPENDENT extends that of DECLINED, so the last match counts.
            String start = start(call.number(), kind);
            if (header != null && header.startsWith(start)) {
                receipt = new Receipt(
                        call.number(),
                        kind,
                        Participant.parse(header.substring(start.length())),
                        header.endsWith(CHANGED_NOTHING));
            }
        }
        return receipt;
    }
}

package io.nemcon.client.context;

import java.util.HexFormat;
import java.util.List;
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
        JOINED("-joined-"),
        /** It is not configured to join transactions for such calls. */
        DECLINED("-declined-"),
        /** It did no work, because it is shutting down. Another instance can serve the call. */
        STOPPING("-stopping-"),
        /** It did no work, because another instance has written in the transaction. That one can serve the call. */
        MISDIRECTED("-misdirected-"),
        /** It is set never to join, so its work is meant to commit independently. */
        INDEPENDENT("-declined-never_");

        /** What follows the call's number. Earlier releases read an independent call as a declined one. */
        private final String inHeader;

        Kind(String inHeader) {
            this.inHeader = inHeader;
        }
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
        return HexFormat.of().toHexDigits(call)
                + kind.inHeader
                + list
                + (changedNothing && fits ? CHANGED_NOTHING : "");
    }

    /** Returns null if the header is missing, can't be read, or was passed on from the reply to another call. */
    public static @Nullable Receipt parse(@Nullable String header, NumberedCall call) {
        String number = HexFormat.of().toHexDigits(call.number());
        if (header == null || !header.startsWith(number)) {
            return null;
        }
        Kind kind = null;
        for (Kind one : Kind.values()) { // The text of INDEPENDENT extends that of DECLINED, so the last match counts.
            if (header.startsWith(one.inHeader, number.length())) {
                kind = one;
            }
        }
        if (kind == null) {
            return null;
        }
        String list = header.substring(number.length() + kind.inHeader.length());
        return new Receipt(call.number(), kind, Participant.parse(list), header.endsWith(CHANGED_NOTHING));
    }
}

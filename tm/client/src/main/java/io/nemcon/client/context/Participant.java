package io.nemcon.client.context;

import io.nemcon.core.id.SessionId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A process that takes part in a transaction, as calls and their replies name it. Immutable.
 *
 * @param written a hash of the process's name and a resource's name, for each resource in which it may have written,
 *     or may write when a call that it waits for has returned.
 *     Another instance of the same service finds its own hashes here, and knows that it would miss those writes
 */
public record Participant(SessionId session, Set<Integer> written) {

    /** Proxies limit the size of headers. Participants that do not fit are left out. */
    static final int LIST_LENGTH_MAX = 2_000;

    /** A participant with more hashes is skipped by the process that reads the header. */
    private static final int HASHES_MAX = 200;

    /** The length of a hash in a header, with its separator. */
    private static final int HASH_LENGTH = 9;

    /** The most digits of a session's index, so that it is a positive number. */
    private static final int SESSION_LENGTH_MAX = 15;

    public Participant {
        written = Set.copyOf(written);
    }

    /** Whether the header of a call or a receipt can pass all of these participants on. */
    public static boolean fitIntoHeader(List<Participant> participants) {
        int length = -1;
        for (Participant participant : participants) {
            int hashes = participant.written().size();
            if (hashes > HASHES_MAX) {
                return false;
            }
            length += 1 + Long.toHexString(participant.session().index()).length() + hashes * HASH_LENGTH;
        }
        return length <= LIST_LENGTH_MAX;
    }

    /** Returns the participants as part of a header. */
    static String format(List<Participant> participants) {
        StringBuilder list = new StringBuilder();
        for (Participant participant : participants) {
            StringBuilder one =
                    new StringBuilder(Long.toHexString(participant.session().index()));
            for (int hash : new TreeSet<>(participant.written())) {
                one.append('.').append(HexFormat.of().toHexDigits(hash));
            }
            if (list.length() + one.length() < LIST_LENGTH_MAX) {
                list.append(list.isEmpty() ? "" : "_").append(one);
            }
        }
        return list.toString();
    }

    /** Skips what it can't read, so that later releases can extend the format. */
    static List<Participant> parse(String list) {
        if (list.length() > LIST_LENGTH_MAX) {
            return List.of();
        }
        List<Participant> participants = new ArrayList<>();
        for (String text : list.split("_", -1)) {
            Participant participant = parseOne(text);
            if (participant != null) {
                participants.add(participant);
            }
        }
        return List.copyOf(participants);
    }

    /** Reads a session and its hashes, all in hexadecimal digits and with dots between them. Null if it is not that. */
    private static @Nullable Participant parseOne(String text) {
        String[] parts = text.split("\\.", -1);
        String session = parts[0];
        if (!isHex(session, 1, SESSION_LENGTH_MAX) || session.startsWith("0") || parts.length > 1 + HASHES_MAX) {
            return null;
        }
        Set<Integer> written = new HashSet<>();
        for (int i = 1; i < parts.length; i++) {
            if (!isHex(parts[i], HASH_LENGTH - 1, HASH_LENGTH - 1)) {
                return null;
            }
            written.add(HexFormat.fromHexDigits(parts[i]));
        }
        return new Participant(new SessionId(HexFormat.fromHexDigitsToLong(session)), written);
    }

    private static boolean isHex(String text, int lengthMin, int lengthMax) {
        for (int i = 0; i < text.length(); i++) {
            char digit = text.charAt(i);
            if ((digit < '0' || digit > '9') && (digit < 'a' || digit > 'f')) {
                return false;
            }
        }
        return text.length() >= lengthMin && text.length() <= lengthMax;
    }
}

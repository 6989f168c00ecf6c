package io.nemcon.client.context;

import io.nemcon.core.id.SessionId;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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

    private static final Pattern FORMAT =
            Pattern.compile("[1-9a-f][0-9a-f]{0,14}(?:\\.[0-9a-f]{8}){0," + HASHES_MAX + "}");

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
            new TreeSet<>(participant.written())
                    .forEach(hash -> one.append('.').append(HexFormat.of().toHexDigits(hash)));
            if (list.length() + one.length() < LIST_LENGTH_MAX) {
                list.append(list.isEmpty() ? "" : "_").append(one);
            }
        }
        return list.toString();
    }

    /** Skips what it can't read, so that later releases can extend the format. */
    static List<Participant> parse(String list) {
        return list.length() > LIST_LENGTH_MAX
                ? List.of()
                : Stream.of(list.split("_"))
                        .filter(FORMAT.asMatchPredicate())
                        .map(Participant::parseOne)
                        .toList();
    }

    private static Participant parseOne(String text) {
        List<String> parts = List.of(text.split("\\."));
        return new Participant(
                new SessionId(Long.parseLong(parts.get(0), 16)),
                parts.stream().skip(1).map(HexFormat::fromHexDigits).collect(Collectors.toSet()));
    }
}

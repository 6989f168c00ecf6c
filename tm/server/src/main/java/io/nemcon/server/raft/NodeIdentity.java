package io.nemcon.server.raft;

import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The identity of a data folder: which node of which group it belongs to.
 *
 * @param format {@link #IN_ROCKSDB} or {@link #FORMAT}
 * @param incarnation a random number other than zero, drawn when the folder was made: a node with a wiped disk has
 *     another one
 * @param begun whether its log ever had an entry, so that an empty log is a loss; false if an earlier release wrote
 *     this
 * @param groupId the id of the group, so that it is known before the log is applied; 0 if it has not been recorded
 * @param groupExists whether a peer has said that the group exists while this node's log was empty
 */
record NodeIdentity(
        String format, String group, String self, long incarnation, boolean begun, long groupId, boolean groupExists) {

    /** The format of releases that have the log in RocksDB. */
    static final String IN_ROCKSDB = "1";

    /**
     * The format of this release. Earlier ones refuse such a folder. They must: the first of them would take our log
     * for none, begin an empty one, and forget what the group has decided.
     */
    static final String FORMAT = "2";

    private static final List<String> NAMES = List.of("format", "group", "self", "life");
    private static final String BEGUN = "log=begun";
    private static final String GROUP_EXISTS = "founded=elsewhere";

    NodeIdentity(String format, String group, String self, long incarnation, boolean begun) {
        this(format, group, self, incarnation, begun, 0, false);
    }

    String toText() {
        return Stream.of(
                        "format=" + format,
                        "group=" + group,
                        "self=" + self,
                        "life=" + HexFormat.of().toHexDigits(incarnation),
                        begun ? BEGUN : "",
                        groupId != 0 ? "groupId=" + HexFormat.of().toHexDigits(groupId) : "",
                        groupExists ? GROUP_EXISTS : "")
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining("\n", "", "\n"));
    }

    NodeIdentity withFormat(String other) {
        return new NodeIdentity(other, group, self, incarnation, begun, groupId, groupExists);
    }

    NodeIdentity withLogBegun() {
        return new NodeIdentity(format, group, self, incarnation, true, groupId, groupExists);
    }

    NodeIdentity withGroupId(long id) {
        return new NodeIdentity(format, group, self, incarnation, begun, id, groupExists);
    }

    NodeIdentity withGroupExists(boolean exists) {
        return new NodeIdentity(format, group, self, incarnation, begun, groupId, exists);
    }

    /** Reads an identity; null if the text is not one that this version or an earlier one wrote. */
    static @Nullable NodeIdentity of(String text) {
        Map<String, String> values = text.lines()
                .filter(line -> line.indexOf('=') > 0)
                .collect(Collectors.toMap(
                        line -> line.substring(0, line.indexOf('=')),
                        line -> line.substring(line.indexOf('=') + 1),
                        (first, second) -> second));
        String format = values.getOrDefault("format", "");
        if (!values.keySet().containsAll(NAMES) || !format.equals(FORMAT) && !format.equals(IN_ROCKSDB)) {
            return null;
        }
        try {
            return new NodeIdentity(
                    format,
                    values.getOrDefault("group", ""),
                    values.getOrDefault("self", ""),
                    Long.parseUnsignedLong(values.getOrDefault("life", ""), 16),
                    text.lines().anyMatch(BEGUN::equals),
                    Long.parseUnsignedLong(values.getOrDefault("groupId", "0"), 16),
                    text.lines().anyMatch(GROUP_EXISTS::equals));
        } catch (NumberFormatException e) {
            return null;
        }
    }
}

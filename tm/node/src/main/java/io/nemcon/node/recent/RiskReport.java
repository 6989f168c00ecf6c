package io.nemcon.node.recent;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.core.id.ForeignText;
import java.util.List;

/**
 * The risks that a client has found in its application, as it reports them for operators. Ids and statuses are texts,
 * so that a node passes on those of later releases. Immutable.
 *
 * @param entries the most urgent first
 * @param omitted the number of further risks, which exceeded the limits
 */
public record RiskReport(List<Entry> entries, int omitted) {

    static final int ENTRIES_MAX = 20;

    /** Limit of the characters of each text. */
    static final int TEXT_LENGTH_MAX = 100;

    /** Limit of an encoded report. A node keeps one for each session, and sends a page of them in one reply. */
    static final int BYTES_MAX = 2_048;

    /**
     * One risk. Its texts come from applications, so they are shortened and freed of control characters.
     *
     * @param subject empty if it concerns the whole application
     * @param status {@code open}, {@code refused}, {@code not-checked}, {@code note} or {@code accepted}
     */
    public record Entry(String id, String subject, String status) {
        public Entry {
            id = shown(id);
            subject = shown(subject);
            status = shown(status);
        }

        private static String shown(String text) {
            return text.length() <= TEXT_LENGTH_MAX
                    ? ForeignText.shown(text)
                    : ForeignText.shown(text, TEXT_LENGTH_MAX - 3) + "...";
        }
    }

    public RiskReport {
        entries = List.copyOf(entries);
    }

    /** Returns a report of as many of the first entries as its limits allow. */
    public static RiskReport of(List<Entry> all) {
        for (int kept = Math.min(all.size(), ENTRIES_MAX); ; kept--) {
            RiskReport report = new RiskReport(all.subList(0, kept), all.size() - kept);
            if (report.toBytes().length <= BYTES_MAX) {
                return report;
            }
        }
    }

    public byte[] toBytes() {
        ByteWriter out = new ByteWriter().writeVar(entries.size());
        entries.forEach(one -> out.writeString(one.id).writeString(one.subject).writeString(one.status));
        return out.writeVar(omitted).toByteArray();
    }

    /** Ignores what a later release adds at the end. */
    public static RiskReport fromBytes(byte[] bytes) {
        if (bytes.length > BYTES_MAX) {
            throw new MalformedBytesException(
                    "a report of risks has at most " + BYTES_MAX + " bytes, but this one has " + bytes.length);
        }
        ByteReader in = new ByteReader(bytes);
        List<Entry> entries =
                in.readList(ENTRIES_MAX, from -> new Entry(from.readString(), from.readString(), from.readString()));
        return new RiskReport(entries, in.readCount(Integer.MAX_VALUE));
    }
}

package io.nemcon.node.recent;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import java.util.List;

/**
 * A node's report that one of its certificates is not valid, or not for long.
 *
 * @param valid whether it is still valid
 * @param message names the file, the subject and the date
 */
public record CertificateWarning(boolean valid, String message) {

    /** A node has one certificate for each of its few ports. */
    private static final int WARNINGS_MAX = 100;

    public static void write(ByteWriter out, List<CertificateWarning> warnings) {
        out.writeList(warnings, (to, warning) -> to.writeBoolean(warning.valid).writeString(warning.message));
    }

    /** Returns none at the end of the bytes, where the status of an earlier release ends. */
    public static List<CertificateWarning> read(ByteReader in) {
        return in.remaining() == 0
                ? List.of()
                : in.readList(WARNINGS_MAX, from -> new CertificateWarning(from.readBoolean(), from.readString()));
    }
}

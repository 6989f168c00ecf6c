package io.nemcon.server.tree;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A range of IPv4 or IPv6 addresses, such as {@code 10.0.0.0/8}. It reads only numeric addresses, so that no replica
 * looks up a name. Immutable.
 */
public final class Network {

    private static final Pattern DECIMAL = Pattern.compile("[0-9]{1,3}");
    private static final Pattern HEXADECIMAL = Pattern.compile("[0-9a-fA-F]{1,4}");
    private static final int IPV4_BYTES = 4;
    private static final int IPV6_GROUPS = 8;

    private final byte[] address;
    private final int prefixBits;

    private Network(byte[] address, int prefixBits) {
        this.address = address;
        this.prefixBits = prefixBits;
    }

    /** Reads an address with an optional prefix length. Returns null if the text is anything else. */
    public static @Nullable Network parse(String text) {
        String[] parts = text.split("/", 2);
        byte[] address = bytesOf(parts[0]);
        if (address == null || parts.length == 2 && !DECIMAL.matcher(parts[1]).matches()) {
            return null;
        }
        int bits = parts.length == 2 ? Integer.parseInt(parts[1]) : address.length * Byte.SIZE;
        return bits > address.length * Byte.SIZE ? null : new Network(address, bits);
    }

    /** Whether this numeric address is in the range. */
    public boolean contains(String text) {
        byte[] other = bytesOf(text);
        if (other == null || other.length != address.length) {
            return false;
        }
        for (int bit = 0; bit < prefixBits; bit++) {
            if (((address[bit / Byte.SIZE] ^ other[bit / Byte.SIZE]) & (0x80 >> bit % Byte.SIZE)) != 0) {
                return false;
            }
        }
        return true;
    }

    private static byte @Nullable [] bytesOf(String text) {
        return text.contains(":") ? ipv6(text) : ipv4(text);
    }

    private static byte @Nullable [] ipv4(String text) {
        String[] parts = text.split("\\.", -1);
        if (parts.length != IPV4_BYTES) {
            return null;
        }
        byte[] bytes = new byte[IPV4_BYTES];
        for (int i = 0; i < IPV4_BYTES; i++) {
            if (!DECIMAL.matcher(parts[i]).matches() || Integer.parseInt(parts[i]) > 0xff) {
                return null;
            }
            bytes[i] = (byte) Integer.parseInt(parts[i]);
        }
        return bytes;
    }

    private static byte @Nullable [] ipv6(String text) {
        String[] halves = text.split("::", -1);
        List<String> groups = new ArrayList<>(groupsOf(halves[0]));
        if (halves.length == 2) {
            List<String> last = groupsOf(halves[1]);
            do {
                groups.add("0");
            } while (groups.size() + last.size() < IPV6_GROUPS);
            groups.addAll(last);
        }
        if (halves.length > 2
                || groups.size() != IPV6_GROUPS
                || !groups.stream().allMatch(HEXADECIMAL.asMatchPredicate())) {
            return null;
        }
        byte[] bytes = new byte[2 * IPV6_GROUPS];
        for (int i = 0; i < IPV6_GROUPS; i++) {
            int group = Integer.parseInt(groups.get(i), 16);
            bytes[2 * i] = (byte) (group >> Byte.SIZE);
            bytes[2 * i + 1] = (byte) group;
        }
        return bytes;
    }

    private static List<String> groupsOf(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(":", -1));
    }
}

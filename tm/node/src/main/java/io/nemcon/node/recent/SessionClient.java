package io.nemcon.node.recent;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Query;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The process behind a session, as the leader sees it. It is shown to operators, and nothing else depends on it.
 *
 * @param host the IP address from which it is connected
 * @param credential the name of the credential that its connection has proved
 * @param version of its Nemcon library, as it says itself; empty if it has not said
 * @param risks null if it has not reported them, or if the leader's release does not pass them on
 */
public record SessionClient(
        SessionId session,
        String host,
        String credential,
        String version,
        @Nullable RiskReport risks) {

    private static final int VERSION_LENGTH_MAX = 64;
    private static final Pattern VERSION = Pattern.compile("[!-~]{0," + VERSION_LENGTH_MAX + "}");

    public SessionClient(SessionId session, String host, String credential, String version) {
        this(session, host, credential, version, null);
    }

    public static byte[] encodeVersion(String version) {
        return new ByteWriter().writeString(version).toByteArray();
    }

    /** Appends the risks to the version, where nodes of earlier releases ignore them. */
    public static byte[] encodeVersion(String version, RiskReport risks) {
        return new ByteWriter().writeString(version).writeBytes(risks.toBytes()).toByteArray();
    }

    /** Returns the risks after the version; null if there are none, as in the request of an earlier release. */
    public static @Nullable RiskReport decodeRisks(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        in.readString();
        return readRisks(in);
    }

    private static @Nullable RiskReport readRisks(ByteReader in) {
        byte[] report = in.remaining() == 0 ? new byte[0] : in.readBytes();
        return report.length == 0 ? null : RiskReport.fromBytes(report);
    }

    /** Ignores what follows the version. */
    public static String decodeVersion(byte[] bytes) {
        String version = new ByteReader(bytes).readString();
        if (!VERSION.matcher(version).matches()) {
            throw new MalformedBytesException(
                    "a client's version has at most " + VERSION_LENGTH_MAX + " visible ASCII characters");
        }
        return version;
    }

    /** The risks of all clients follow the list, where readers of earlier releases ignore them. */
    public static byte[] encode(List<SessionClient> clients) {
        ByteWriter out = new ByteWriter().writeVar(clients.size());
        for (SessionClient client : clients) {
            out.writeVar(client.session.index());
            out.writeString(client.host).writeString(client.credential).writeString(client.version);
        }
        for (SessionClient client : clients) {
            out.writeBytes(client.risks == null ? new byte[0] : client.risks.toBytes());
        }
        return out.toByteArray();
    }

    public static List<SessionClient> decode(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        List<SessionClient> clients = in.readList(
                Query.PAGE_ROWS_MAX,
                from -> new SessionClient(
                        new SessionId(from.readVar()), from.readString(), from.readString(), from.readString()));
        clients.replaceAll(one -> new SessionClient(one.session, one.host, one.credential, one.version, readRisks(in)));
        return clients;
    }
}

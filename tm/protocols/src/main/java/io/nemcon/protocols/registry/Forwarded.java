package io.nemcon.protocols.registry;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.protocol.Command.UpdateForeign.Source;
import io.nemcon.protocols.http.Request;
import io.nemcon.protocols.http.Response;
import java.util.List;

/**
 * Requests that a node forwards to the leader.
 *
 * @param heartbeats whether they usually change nothing, so that they need not wait for the changes of others
 */
record Forwarded(Source source, boolean heartbeats, List<Request> requests) {
    /** The number after that of the tree's service. */
    static final int SERVICE = 1001;

    static final int METHOD = 1;
    static final int REQUESTS_MAX = 100;

    /** @param index the ledger index that a node has to reach before its client can read the changes */
    record Answers(long index, List<Response> responses) {
        byte[] toBytes() {
            ByteWriter out = new ByteWriter().writeVar(index).writeVar(responses.size());
            responses.forEach(response ->
                    out.writeVar(response.status()).writeString(response.body().toString()));
            return out.toByteArray();
        }

        static Answers fromBytes(byte[] bytes) {
            ByteReader in = new ByteReader(bytes);
            long index = in.readVar();
            List<Response> responses =
                    in.readList(REQUESTS_MAX, from -> Response.text((int) from.readVar(), from.readString()));
            return new Answers(index, responses);
        }
    }

    byte[] toBytes() {
        ByteWriter out = new ByteWriter()
                .writeString(source.name())
                .writeBoolean(heartbeats)
                .writeVar(requests.size());
        for (Request request : requests) {
            out.writeString(request.method()).writeString(request.uri());
            out.writeString(request.caller()).writeString(request.body());
        }
        // The names come last, where a leader of an earlier release does not read them.
        requests.forEach(request -> out.writeString(request.credential()));
        return out.toByteArray();
    }

    static Forwarded fromBytes(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        Source source = Source.valueOf(in.readString());
        boolean heartbeats = in.readBoolean();
        List<Request> requests = in.readList(
                REQUESTS_MAX,
                from -> new Request(from.readString(), from.readString(), from.readString(), from.readString()));
        if (in.remaining() > 0) {
            requests.replaceAll(request -> request.withCredential(in.readString()));
        }
        return new Forwarded(source, heartbeats, requests);
    }
}

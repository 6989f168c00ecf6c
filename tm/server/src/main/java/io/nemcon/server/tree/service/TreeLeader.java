package io.nemcon.server.tree.service;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.wire.WireCall;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireException;
import io.nemcon.wire.WireService;
import io.nemcon.wire.WireStatus;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Supplier;

/** The requests that a node's tree sends to the leader, and the leader's service for them. */
interface TreeLeader {

    /** Far above the numbers that programs with an embedded node use for their own services. */
    int SERVICE = 1000;

    /** The sender's address, whether it is an observer, and a batch of commands. Answered once that is committed. */
    int PROPOSE = 1;

    /** Session ids. Answered with those that the leader refuses to renew. */
    int RENEW = 2;

    /** A {@link TreeImport}, which operators send. */
    int IMPORT = 3;

    /** Answered with {@link TreeSettings}. Operators send it. */
    int SETTINGS = 4;

    /** Answered once an empty entry is committed. */
    int PROBE = 5;

    /** The sender's address and the room of its port. Answered with the room of the other ports, if there are any. */
    int EXCHANGE_ROOM = 6;

    /** See {@link TreeProposer#probe}. */
    CompletableFuture<Void> probe();

    /** See {@link PortRooms#exchange}. */
    CompletableFuture<Optional<PortLoad>> exchangeRoom(WireEndpoint sender, PortLoad room);

    /** Completes when the batch is committed. Fails with a {@link WireException}. */
    CompletableFuture<Void> propose(byte[] commands, TreeProposer.Origin origin, WireEndpoint sender);

    /** Restarts the timeouts of these sessions. Completes with those that are being expired. */
    CompletableFuture<List<Long>> renew(Collection<Long> sessions);

    static byte[] encode(Collection<Long> sessions) {
        ByteWriter out = new ByteWriter().writeVar(sessions.size());
        sessions.forEach(out::writeLong);
        return out.toByteArray();
    }

    static List<Long> decodeSessions(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        return in.readList(in.remaining(), ByteReader::readLong);
    }

    /** Returns the status and text of a failed request. What is not known to have failed has an unknown outcome. */
    static WireException causeOf(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        return cause instanceof WireException known
                ? known
                : new WireException(WireStatus.UNKNOWN_OUTCOME, String.valueOf(cause));
    }

    /** Serves the requests of other nodes and of operators on this node's port. */
    record Service(
            TreeLeader local, Function<TreeImport, CompletableFuture<byte[]>> importer, Supplier<TreeSettings> settings)
            implements WireService {

        @Override
        public int number() {
            return SERVICE;
        }

        @Override
        public void handle(WireCall call) {
            answer(call).whenComplete((answer, failure) -> {
                if (failure == null) {
                    call.reply(answer);
                } else {
                    WireException cause = causeOf(failure);
                    call.fail(cause.status(), String.valueOf(cause.getMessage()), "");
                }
            });
        }

        private CompletableFuture<byte[]> answer(WireCall call) {
            try {
                return switch (call.method()) {
                    case PROPOSE -> propose(new ByteReader(call.payload()));
                    case RENEW -> local.renew(decodeSessions(call.payload())).thenApply(TreeLeader::encode);
                    case IMPORT -> importer.apply(TreeImport.fromBytes(call.payload()));
                    case SETTINGS ->
                        CompletableFuture.completedFuture(settings.get().toBytes());
                    case PROBE -> local.probe().thenApply(committed -> new byte[0]);
                    case EXCHANGE_ROOM -> exchangeRoom(new ByteReader(call.payload()));
                    default ->
                        CompletableFuture.failedFuture(new WireException(
                                WireStatus.UNKNOWN_METHOD, "this node's tree has no method " + call.method()));
                };
            } catch (MalformedBytesException | IllegalArgumentException bad) {
                return CompletableFuture.failedFuture(
                        new WireException(WireStatus.REFUSED, "malformed request for the tree: " + bad.getMessage()));
            }
        }

        private CompletableFuture<byte[]> exchangeRoom(ByteReader in) {
            return local.exchangeRoom(WireEndpoint.parse(in.readString()), PortLoad.readFrom(in))
                    .thenApply(ofOthers -> {
                        ByteWriter out = new ByteWriter();
                        ofOthers.ifPresent(room -> room.writeTo(out));
                        return out.toByteArray();
                    });
        }

        private CompletableFuture<byte[]> propose(ByteReader in) {
            WireEndpoint sender = WireEndpoint.parse(in.readString());
            TreeProposer.Origin origin = in.readBoolean() ? TreeProposer.Origin.OBSERVER : TreeProposer.Origin.FOLLOWER;
            return local.propose(in.readRaw(in.remaining()), origin, sender).thenApply(committed -> new byte[0]);
        }
    }
}

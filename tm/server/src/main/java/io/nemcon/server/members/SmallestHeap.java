package io.nemcon.server.members;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.node.budget.StateBudget;
import io.nemcon.node.host.Host;
import io.nemcon.server.raft.RaftMembers.Member;
import io.nemcon.server.raft.rpc.WirePeerLinks;
import io.nemcon.wire.WireCall;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireService;
import io.nemcon.wire.WireStatus;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Derives a node's memory budget from the smallest heap among the voters. The leader regularly sends each member the
 * voters' heaps that it knows, and gets the member's own in return. So a new leader also knows the heap of a voter that
 * is down, and does not let the state outgrow it. A node of an older release does not answer, and is left out.
 * Thread-safe.
 */
public final class SmallestHeap implements WireService, AutoCloseable {

    private static final int SERVICE = 1010;

    /** The addresses and heaps of the voters. Answered with the heap of the receiver. */
    private static final int EXCHANGE = 1;

    private static final int VOTERS_MAX = 1_000;
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final WireEndpoint self;
    private final long ownHeapBytes;
    private final StateBudget budget;
    private final Supplier<List<Member>> members;
    private final WirePeerLinks peers;
    private final Host.Timer timer;

    /** The voters' heaps, as far as they are known. Guarded by this object's monitor. */
    private final Map<WireEndpoint, Long> heaps = new HashMap<>();

    /** @param members returns the members of the group while this node leads, and none otherwise */
    public SmallestHeap(
            Host host,
            WireEndpoint self,
            long ownHeapBytes,
            StateBudget budget,
            Supplier<List<Member>> members,
            WirePeerLinks peers) {
        this.self = self;
        this.ownHeapBytes = ownHeapBytes;
        this.budget = budget;
        this.members = members;
        this.peers = peers;
        this.timer = host.timer("nemcon-heaps");
        budget.deriveFrom(self.toString(), ownHeapBytes);
    }

    /** Called once, when the node's log has been started. */
    public void start() {
        timer.repeat(this::exchange, INTERVAL.toNanos());
    }

    private void exchange() {
        List<Member> now = members.get();
        if (now.isEmpty()) {
            return;
        }
        byte[] request =
                keepOnly(now.stream().filter(Member::voter).map(Member::node).toList());
        now.stream().filter(member -> !member.node().equals(self)).forEach(member -> ask(member, request));
    }

    /** Forgets the nodes that are no longer voters, and returns the heaps of the others as a request. */
    private synchronized byte[] keepOnly(List<WireEndpoint> voters) {
        heaps.put(self, ownHeapBytes);
        heaps.keySet().retainAll(voters);
        derive();
        ByteWriter out = new ByteWriter().writeVar(heaps.size());
        heaps.forEach((voter, bytes) -> out.writeString(voter.toString()).writeVar(bytes));
        return out.toByteArray();
    }

    /** A call that fails is ignored, because the next one follows soon. */
    private void ask(Member member, byte[] request) {
        peers.call(member.node(), SERVICE, EXCHANGE, request, TIMEOUT).thenAccept(answer -> {
            if (member.voter()) {
                heard(member.node(), new ByteReader(answer).readVar());
            }
        });
    }

    private synchronized void heard(WireEndpoint voter, long heapBytes) {
        heaps.put(voter, heapBytes);
        derive();
    }

    /** An observer counts its own heap too, so that its status warns if that is too small. */
    private void derive() {
        Map.Entry<WireEndpoint, Long> smallest = Map.entry(self, ownHeapBytes);
        for (Map.Entry<WireEndpoint, Long> voter : heaps.entrySet()) {
            if (voter.getValue() < smallest.getValue() && !voter.getKey().equals(self)) {
                smallest = voter;
            }
        }
        budget.deriveFrom(smallest.getKey().toString(), smallest.getValue());
    }

    @Override
    public int number() {
        return SERVICE;
    }

    @Override
    public void handle(WireCall call) {
        if (call.method() != EXCHANGE) {
            call.fail(WireStatus.UNKNOWN_METHOD, "this node's memory budget has no method " + call.method(), "");
            return;
        }
        try {
            call.reply(answer(call.payload()));
        } catch (MalformedBytesException | IllegalArgumentException bad) {
            call.fail(WireStatus.REFUSED, "the list of the voters' heaps is malformed: " + bad.getMessage(), "");
        }
    }

    private synchronized byte[] answer(byte[] request) {
        ByteReader in = new ByteReader(request);
        Map<WireEndpoint, Long> ofLeader = new HashMap<>();
        for (int left = in.readCount(VOTERS_MAX); left > 0; left--) {
            ofLeader.put(WireEndpoint.parse(in.readString()), in.readVar());
        }
        heaps.clear();
        heaps.putAll(ofLeader);
        derive();
        return new ByteWriter().writeVar(ownHeapBytes).toByteArray();
    }

    @Override
    public void close() {
        timer.close();
    }
}

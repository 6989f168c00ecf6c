package io.nemcon.node;

import io.nemcon.core.deadlock.BlockedTransaction;
import io.nemcon.core.deadlock.WaitFacts;
import io.nemcon.core.deadlock.WaitGraph;
import io.nemcon.core.deadlock.WaitNotice;
import io.nemcon.core.deadlock.WaitReport;
import io.nemcon.core.ledger.Ledger;
import io.nemcon.core.ledger.LedgerWaits;
import io.nemcon.node.host.Host;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the leader's {@link WaitGraph}, and sends its notices. Apply thread only, except {@link #deadlocks}. */
final class DeadlockDetector {

    private static final Logger LOG = LoggerFactory.getLogger(DeadlockDetector.class);

    private final Host host;
    private final WaitFacts facts;
    private final Attachments attachments;
    private final AtomicLong deadlocks = new AtomicLong();
    private WaitGraph graph;

    DeadlockDetector(Host host, Supplier<Ledger> ledger, Attachments attachments) {
        this.host = host;
        this.facts = new LedgerWaits(ledger);
        this.attachments = attachments;
        this.graph = new WaitGraph(facts, 0);
    }

    /** Forgets all reports. Processes repeat them to the leader of this term. */
    void beginTerm(long term) {
        graph = new WaitGraph(facts, term);
    }

    WaitNotice onReport(WaitReport report) {
        WaitGraph.Effects effects = graph.onReport(report, nowMs());
        effects.notices().forEach((session, notice) -> attachments.tell(session, news -> news.waitsWanted(notice)));
        for (WaitNotice.Victim victim : effects.victims()) {
            deadlocks.incrementAndGet();
            LOG.info(
                    "tx {} of '{}' is rolled back: {}",
                    victim.gtrid(),
                    facts.nameOf(victim.gtrid().session()),
                    victim.why());
        }
        return effects.answer();
    }

    List<BlockedTransaction> blocked() {
        return graph.blocked(nowMs());
    }

    long deadlocks() {
        return deadlocks.get();
    }

    private long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(host.nanoTime());
    }
}

package io.nemcon.cli.importing;

import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.core.text.Plurals;
import io.nemcon.protocols.zookeeper.ZooKeeperSource;
import io.nemcon.server.tree.ImportedNode;
import io.nemcon.server.tree.TreeCommand;
import io.nemcon.server.tree.service.TreeImport;
import io.nemcon.wire.WireEndpoint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Sends the nodes of a ZooKeeper server to the group's leader in batches, and counts what became of them. */
final class TreeCopy {

    public record Problem(String path, String why) {}

    /** Problems that are listed. Further ones are only counted. */
    private static final int PROBLEMS_MAX = 1_000;

    private static final int BATCH_BYTES = 512 * 1024;
    private static final int OVERHEAD_BYTES = 100;
    private static final long RETRY_PAUSE_MS = 200;
    private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final GroupClient client;
    private final boolean dryRun;
    private final Consumer<String> progress;
    private final List<Problem> problems = new ArrayList<>();
    private final List<ImportedNode> batch = new ArrayList<>();
    private long batchBytes;
    private long zxidMin;
    private long reportedNanos = System.nanoTime();
    private int copied;
    private int ephemeral;
    private int problemCount;

    TreeCopy(GroupClient client, boolean dryRun, Consumer<String> progress) {
        this.client = client;
        this.dryRun = dryRun;
        this.progress = progress;
    }

    /** Returns how many nodes the group has with the same data and ACL, whether or not it had them before. */
    int copied() {
        return copied;
    }

    int ephemeral() {
        return ephemeral;
    }

    int problemCount() {
        return problemCount;
    }

    List<Problem> problems() {
        return problems;
    }

    /** @throws IOException if the source cannot be read */
    void run(ZooKeeperSource source, LimitComparison limits)
            throws IOException, AskFailedException, InterruptedException {
        int dataBytesMax = limits.maxRequestBytes();
        for (List<ZooKeeperSource.Found> next = source.next(dataBytesMax);
                !next.isEmpty();
                next = source.next(dataBytesMax)) {
            zxidMin = source.zxidOfNextEpoch();
            for (ZooKeeperSource.Found found : next) {
                if (found instanceof ZooKeeperSource.Persistent persistent) {
                    limits.addPersistent(persistent.node());
                    add(persistent.node());
                } else if (found instanceof ZooKeeperSource.Skipped skipped) {
                    problem(skipped.path(), "not copied, nor the nodes below it, because " + skipped.why());
                } else if (found instanceof ZooKeeperSource.Ephemeral leftOut) {
                    limits.addEphemeral(leftOut.node());
                    ephemeral++;
                }
            }
        }
        sendBatch();
    }

    private void add(ImportedNode node) throws AskFailedException, InterruptedException {
        byte[] data = node.data();
        batch.add(node);
        batchBytes += (data == null ? 0 : data.length)
                + 3L * node.path().length()
                + OVERHEAD_BYTES * (1L + node.acl().size());
        if (batchBytes >= BATCH_BYTES) {
            sendBatch();
        }
    }

    private void sendBatch() throws AskFailedException, InterruptedException {
        byte[] request = new TreeImport(new TreeCommand.Import(List.copyOf(batch), zxidMin), dryRun).toBytes();
        List<ImportedNode.State> states = TreeImport.statesIn(askLeader(request));
        for (int i = 0; i < batch.size(); i++) {
            if (states.get(i) == ImportedNode.State.DIFFERENT) {
                problem(batch.get(i).path(), "the group has this node with other data or another ACL, and keeps that");
            } else if (states.get(i) == ImportedNode.State.MISSING && !dryRun) {
                problem(
                        batch.get(i).path(),
                        "not copied, because the tree is full or its parent is missing or ephemeral");
            } else {
                copied++;
            }
        }
        batch.clear();
        batchBytes = 0;
        if (System.nanoTime() - reportedNanos > PROGRESS_NANOS) {
            reportedNanos = System.nanoTime();
            progress.accept(Plurals.count(copied, "node") + " so far");
        }
    }

    private void problem(String path, String why) {
        if (++problemCount <= PROBLEMS_MAX) {
            problems.add(new Problem(path, why));
        } else if (problemCount == PROBLEMS_MAX + 1) {
            progress.accept("only the first " + PROBLEMS_MAX + " nodes with a problem are listed");
        }
    }

    /** Repeats the request until the timeout, because a second import of the same nodes changes nothing. */
    private byte[] askLeader(byte[] request) throws AskFailedException, InterruptedException {
        long untilNanos = System.nanoTime() + client.timeout().toNanos();
        String why = "the group has no leader";
        do {
            for (WireEndpoint node : client.endpoints()) {
                try {
                    String leader =
                            client.nodes().ask(node, client.timeout()).get().leader();
                    if (!leader.isEmpty()) {
                        return client.nodes()
                                .call(
                                        WireEndpoint.parse(leader),
                                        TreeImport.SERVICE,
                                        TreeImport.METHOD,
                                        request,
                                        client.timeout())
                                .get();
                    }
                } catch (ExecutionException failed) {
                    why = node + ": " + (failed.getCause() == null ? failed : failed.getCause()).getMessage();
                }
            }
            Thread.sleep(RETRY_PAUSE_MS);
        } while (System.nanoTime() - untilNanos < 0);
        throw new AskFailedException(
                ExitCodes.NO_LEADER,
                "the import stopped after " + Plurals.count(copied, "node") + ", and can be run again: " + why
                        + (why.contains("no tree command")
                                ? ". Upgrade all nodes first, so that the zxids can be kept"
                                : ""));
    }
}

package io.nemcon.agent;

import io.nemcon.agent.internal.LimitedXaCalls;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Heuristic;
import io.nemcon.core.recovery.Listed;
import io.nemcon.core.recovery.Testimony;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import javax.sql.XAConnection;
import javax.sql.XADataSource;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovers any XA resource with its driver's own {@code recover}, {@code commit} and {@code rollback} (XA 3.3).
 * Register it with {@link ParticipantAgent#register(RecoverableResource)}, under the name with which its XAResource is
 * enlisted.
 *
 * <p>It has no commit markers. If a branch that had to commit is no longer listed, and the resource has not
 * acknowledged a commit by this agent, an incident is opened, because nothing proves the branch's outcome. The exception is
 * a message broker that has not restarted since the prepare, and so cannot have lost the branch.
 *
 * <p>An error code alone proves nothing: the driver's message is passed on, and the next scan shows the branch's state.
 * The exception is heuristic completion (XA_HEUR*, XA 3.3): the resource keeps listing such a branch until {@code
 * forget} is called.
 */
public final class XaRecoverableResource implements RecoverableResource {

    /** A connection to the resource, for the agent alone. */
    public interface XaSession extends AutoCloseable {

        XAResource resource() throws SQLException;

        /** For Nemcon's JMS adapter: whether the broker is still in the run that {@link Witness#brokerRun} names. */
        default boolean isInRun(String run) throws SQLException {
            return false;
        }

        @Override
        void close() throws SQLException;
    }

    /**
     * Opens connections for the agent, which keeps one and replaces it after a failure. Another thread briefly opens a
     * second one to repeat a failed rollback.
     */
    public interface XaSessions {
        XaSession open() throws SQLException;
    }

    /**
     * Calls of {@code recover} after which a scan fails. It normally ends with the first call that lists nothing new,
     * because some drivers repeat the same answer forever.
     */
    private static final int RECOVER_CALLS_MAX = 1_000;

    /** Number of heuristic completions that are remembered. For any other branch the resource reports it again. */
    private static final int HEURISTIC_COMPLETIONS_MAX = 10_000;

    private static final int NETWORK_TIMEOUT_MS = 30_000;

    private static final Logger LOG = LoggerFactory.getLogger(XaRecoverableResource.class);

    private final ResourceName name;
    private final XaSessions sessionFactory;
    private @Nullable XaSession session;

    /** The driver's own Xid objects of the last scan, by their text: some drivers accept no other class. */
    private final Map<String, Xid> recoveredXids = new LinkedHashMap<>();

    /** Heuristic completions that the driver reported, with the Xids to forget: not every driver lists them. */
    private final SequencedMap<String, HeuristicCompletion> heuristicCompletions = new LinkedHashMap<>();

    private record HeuristicCompletion(Xid xid, Heuristic outcome) {}

    /**
     * Recovers the resource that these connections lead to, such as a message broker.
     *
     * @param name the resource's name in the group: 1 to 64 of {@code a-z A-Z 0-9 . _ -}
     * @throws IllegalArgumentException if the name has another length or other characters
     */
    public XaRecoverableResource(String name, XaSessions sessionFactory) {
        this.name = new ResourceName(name);
        this.sessionFactory = sessionFactory;
    }

    /**
     * Recovers the database of this XA data source. An XA call that is not answered within 30 seconds fails, and its
     * connection is replaced.
     */
    public static XaRecoverableResource of(String name, XADataSource dataSource) {
        return of(name, dataSource, Duration.ofMillis(NETWORK_TIMEOUT_MS));
    }

    static XaRecoverableResource of(String name, XADataSource dataSource, Duration limit) {
        return new XaRecoverableResource(name, () -> {
            XAConnection connection = dataSource.getXAConnection();
            applyNetworkTimeout(connection);
            return new DatabaseSession(connection, limit);
        });
    }

    private static final class DatabaseSession implements XaSession {

        private final XAConnection connection;
        private final Duration limit;
        private @Nullable LimitedXaCalls calls;

        DatabaseSession(XAConnection connection, Duration limit) {
            this.connection = connection;
            this.limit = limit;
        }

        @Override
        public XAResource resource() throws SQLException {
            if (calls == null) {
                calls = new LimitedXaCalls(connection.getXAResource(), limit);
            }
            return calls.asResource();
        }

        @Override
        public void close() throws SQLException {
            if (calls == null) {
                connection.close();
            } else {
                calls.close(connection);
            }
        }
    }

    /**
     * Sets a network timeout if none is set. The logical connection is left open, because some drivers fail in XA calls
     * after it has been closed.
     */
    private static void applyNetworkTimeout(XAConnection connection) {
        try {
            Connection handle = connection.getConnection();
            if (handle.getNetworkTimeout() == 0) {
                handle.setNetworkTimeout(Runnable::run, NETWORK_TIMEOUT_MS);
            }
        } catch (SQLException | RuntimeException | AbstractMethodError unsupported) {
            LOG.debug("the driver does not support a network timeout", unsupported);
        }
    }

    @Override
    public ResourceName name() {
        return name;
    }

    @Override
    public List<Listed> prepared() throws ResourceUnreachableException {
        try {
            scan(resource());
        } catch (XAException | SQLException | RuntimeException failed) {
            throw closeAndWrapFailure("recover", failed);
        }
        List<Listed> listed = new ArrayList<>();
        recoveredXids.forEach((text, xid) -> listed.add(new Listed(branchOf(xid), text, 0)));
        return listed;
    }

    private void scan(XAResource resource) throws XAException {
        recoveredXids.clear();
        int flags = XAResource.TMSTARTRSCAN;
        for (int round = 0; round < RECOVER_CALLS_MAX; round++) {
            Xid[] found = resource.recover(flags);
            int before = recoveredXids.size();
            if (found != null) {
                for (Xid xid : found) {
                    recoveredXids.put(textOf(xid), xid);
                }
            }
            if (recoveredXids.size() == before) {
                resource.recover(XAResource.TMENDRSCAN);
                return;
            }
            flags = XAResource.TMNOFLAGS;
        }
        throw new XAException(XAException.XAER_RMERR);
    }

    private static @Nullable BranchId branchOf(Xid xid) {
        return BranchId.fromBytes(xid.getFormatId(), xid.getGlobalTransactionId(), xid.getBranchQualifier());
    }

    private static String textOf(Xid xid) {
        BranchId branch = branchOf(xid);
        if (branch != null) {
            return branch.toString();
        }
        HexFormat hex = HexFormat.of();
        return Integer.toHexString(xid.getFormatId()) + ":" + hex.formatHex(xid.getGlobalTransactionId()) + ":"
                + hex.formatHex(xid.getBranchQualifier());
    }

    @Override
    public String commit(Listed branch) throws ResourceUnreachableException {
        return completeBranch("commit", branch, (resource, xid) -> resource.commit(xid, false));
    }

    @Override
    public String rollback(Listed branch) throws ResourceUnreachableException {
        return completeBranch("rollback", branch, XAResource::rollback);
    }

    /**
     * Rolls back a branch that need not be prepared, on a connection of its own, so any thread may call it.
     * Returns why that failed; empty if the resource no longer has the branch.
     */
    String rollBackOnNewSession(Xid xid) {
        try (XaSession own = sessionFactory.open()) {
            own.resource().rollback(xid);
            return "";
        } catch (XAException failed) {
            boolean gone = failed.errorCode == XAException.XAER_NOTA
                    || (failed.errorCode >= XAException.XA_RBBASE && failed.errorCode <= XAException.XA_RBEND);
            return gone ? "" : describe(failed);
        } catch (SQLException | RuntimeException failed) {
            return failed.toString();
        }
    }

    private interface CompletionCall {
        void call(XAResource resource, Xid xid) throws XAException;
    }

    private String completeBranch(String call, Listed branch, CompletionCall completion)
            throws ResourceUnreachableException {
        heuristicCompletions.remove(branch.text());
        Xid xid = recoveredXids.get(branch.text());
        if (xid == null) {
            return "the latest XAResource.recover() call did not list it";
        }
        try {
            completion.call(resource(), xid);
            return "";
        } catch (XAException failed) {
            Heuristic outcome = heuristicOutcomeOf(failed.errorCode);
            if (outcome != null) {
                heuristicCompletions.put(branch.text(), new HeuristicCompletion(xid, outcome));
                if (heuristicCompletions.size() > HEURISTIC_COMPLETIONS_MAX) {
                    heuristicCompletions.pollFirstEntry();
                }
            }
            return describeErrorOrThrow(call, branch, failed);
        } catch (SQLException | RuntimeException failed) {
            throw closeAndWrapFailure(call + " of " + branch.text(), failed);
        }
    }

    private static @Nullable Heuristic heuristicOutcomeOf(int code) {
        return switch (code) {
            case XAException.XA_HEURCOM -> Heuristic.COMMITTED;
            case XAException.XA_HEURRB -> Heuristic.ROLLED_BACK;
            case XAException.XA_HEURMIX, XAException.XA_HEURHAZ -> Heuristic.MIXED;
            default -> null;
        };
    }

    private String describeErrorOrThrow(String call, Listed branch, XAException failed)
            throws ResourceUnreachableException {
        if (failed.errorCode == XAException.XAER_RMFAIL) {
            throw closeAndWrapFailure(call + " of " + branch.text(), failed);
        }
        return describe(failed);
    }

    private static String describe(XAException failed) {
        return "XA error code " + failed.errorCode + (failed.getMessage() == null ? "" : ", " + failed.getMessage());
    }

    @Override
    public @Nullable Heuristic endedByItself(Listed branch) {
        HeuristicCompletion completion = heuristicCompletions.get(branch.text());
        return completion == null ? null : completion.outcome();
    }

    /** Treats XAER_NOTA as success, because there is nothing left to forget. */
    @Override
    public String forget(Listed branch) throws ResourceUnreachableException {
        HeuristicCompletion completion = heuristicCompletions.get(branch.text());
        Xid xid = completion == null ? recoveredXids.get(branch.text()) : completion.xid();
        if (xid == null) {
            return "the latest XAResource.recover() call did not list it";
        }
        try {
            resource().forget(xid);
        } catch (XAException failed) {
            if (failed.errorCode != XAException.XAER_NOTA) {
                return describeErrorOrThrow("forget", branch, failed);
            }
        } catch (SQLException | RuntimeException failed) {
            throw closeAndWrapFailure("forget of " + branch.text(), failed);
        }
        heuristicCompletions.remove(branch.text());
        return "";
    }

    @Override
    public Testimony ask(BranchId branch, Witness marker) throws ResourceUnreachableException {
        try {
            return marker.isOfBroker() && session().isInRun(marker.brokerRun())
                    ? Testimony.COMMITTED
                    : Testimony.UNKNOWN;
        } catch (SQLException | RuntimeException failed) {
            throw closeAndWrapFailure("the question whether it has restarted", failed);
        }
    }

    @Override
    public boolean mayBeMistaken() {
        return true;
    }

    @Override
    public boolean hasWitness() {
        return false;
    }

    private XAResource resource() throws SQLException {
        return session().resource();
    }

    private XaSession session() throws SQLException {
        XaSession open = session;
        if (open == null) {
            open = sessionFactory.open();
            session = open;
        }
        return open;
    }

    private ResourceUnreachableException closeAndWrapFailure(String call, Exception failed) {
        close();
        return new ResourceUnreachableException("resource " + name + " did not answer " + call, failed);
    }

    @Override
    public void close() {
        XaSession open = session;
        session = null;
        if (open != null) {
            try {
                open.close();
            } catch (SQLException alreadyBroken) {
                return; // The connection is discarded anyway.
            }
        }
    }
}

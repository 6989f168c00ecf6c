package io.nemcon.core.protocol;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.ForeignText;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A question to the ledger, answered by a linearizable read. */
public sealed interface Query
        permits Query.Outcomes,
                Query.Unfinished,
                Query.Sessions,
                Query.Incidents,
                Query.Incident,
                Query.Transactions,
                Query.Search,
                Query.Transaction,
                Query.Resources,
                Query.Resource,
                Query.Rehearse,
                Query.Standing,
                Query.Audit,
                Query.Status,
                Query.Group,
                Query.JoinKeys,
                Query.Agents,
                DeciderQuery,
                LockQuery,
                RegistryQuery,
                Query.RestoreQuery {

    /** Most rows of one page. */
    int PAGE_ROWS_MAX = 1_000;

    static void requirePage(int limit) {
        if (limit < 1 || limit > PAGE_ROWS_MAX) {
            throw new IllegalArgumentException(
                    "limit must be between 1 and " + PAGE_ROWS_MAX + " (pageRowsMax), but is " + limit);
        }
    }

    /** Refuses text with an unpaired surrogate: it has no bytes, so another text would arrive. */
    static void requireWhole(String text) {
        if (!ForeignText.isWhole(text)) {
            throw new IllegalArgumentException(
                    "'" + ForeignText.shown(text) + "' is not a valid name: it has an unpaired Unicode surrogate");
        }
    }

    /** Asks for the outcomes of these transactions. */
    record Outcomes(List<Gtrid> gtrids) implements Query {
        public Outcomes {
            gtrids = List.copyOf(gtrids);
        }
    }

    /** Asks for the branches of a resource that are decided and not reported finished. */
    record Unfinished(ResourceName resource) implements Query {}

    /** Asks for the sessions that are alive. */
    record Sessions() implements Query {}

    /**
     * Asks for a page of incidents, the oldest first.
     *
     * @param after the last incident of the page before; 0 for the first page
     * @param closed whether to list the closed ones that are still kept, in place of the open ones
     */
    record Incidents(long after, int limit, boolean closed) implements Query {
        public Incidents {
            requirePage(limit);
        }

        /** Creates the query for the first page of open ones. */
        public static Incidents open() {
            return new Incidents(0, PAGE_ROWS_MAX, false);
        }
    }

    /** Asks for one incident, open or closed. Answered with {@link Answer.Incidents} of one or none. */
    record Incident(long incident) implements Query {}

    /**
     * Asks for a page of the transactions that are not over, the oldest first: decided and unfinished, or waiting for a
     * database or a person to decide.
     *
     * @param after the place of the last row of the page before; 0 for the first page
     */
    record Transactions(long after, int limit) implements Query {
        public Transactions {
            requirePage(limit);
        }
    }

    /**
     * Asks for a page of those that {@link Transactions} lists and that fit. Nodes of the first release don't know it.
     *
     * @param outcome null for any
     * @param owner part of the name of the session that began it, in upper or lower case; empty for any
     * @param resource part of the name of a resource with an unfinished branch, likewise
     */
    record Search(long after, int limit, @Nullable Outcome outcome, String owner, String resource) implements Query {
        public Search {
            requirePage(limit);
            requireWhole(owner);
            requireWhole(resource);
        }
    }

    /** Asks for everything known about one transaction. */
    record Transaction(Gtrid gtrid) implements Query {}

    /**
     * Asks for a page of resources, by name.
     *
     * @param after the last name of the page before; null for the first page
     */
    record Resources(@Nullable ResourceName after, int limit) implements Query {
        public Resources {
            requirePage(limit);
        }
    }

    /** Asks for one resource. Answered with {@link Answer.Resources} of one or none. */
    record Resource(ResourceName resource) implements Query {}

    /** Asks whether the ledger would carry this command out now. */
    record Rehearse(Command.FromOperator command) implements Query {}

    /**
     * Asks for what shows that a resource's database was restored to an earlier state. Answered with
     * {@link Answer.Standing}.
     */
    record Standing(ResourceName resource) implements Query {}

    /**
     * Asks for a page of what operators said, the newest first. Answered with {@link Answer.Audit}.
     *
     * @param after the last row of the page before; 0 for the first page
     * @param who a part of the person's name, in any case of letters; empty for everybody
     * @param what the first words of the deed, such as {@code member}; empty for all
     * @param sinceMs milliseconds since 1970; 0 for all
     */
    record Audit(long after, int limit, String who, String what, long sinceMs) implements Query {
        public Audit {
            requirePage(limit);
            requireWhole(who);
            requireWhole(what);
        }
    }

    /** Asks for counts and positions. */
    record Status() implements Query {}

    /**
     * Asks for the group's id. Unlike {@link Status}, the answer does not grow with the group. Older nodes refuse it.
     */
    record Group() implements Query {}

    /** Asks whether calls may carry the keys of {@code JoinSecret}. Older nodes refuse it. */
    record JoinKeys() implements Query {}

    /**
     * Asks for the state of a session's agents of these resources. Answered with {@link Answer.Agents}. Older nodes
     * refuse it.
     */
    record Agents(SessionId session, List<ResourceName> resources) implements Query {
        public Agents {
            resources = List.copyOf(resources);
        }
    }

    /** A question of an agent that holds the branches of a restored database until an operator has decided about them. */
    sealed interface RestoreQuery extends Query {

        /** Most branches in one question. Longer lists are sent in parts. */
        int BRANCHES_MAX = 1_000;

        ResourceName resource();

        /**
         * Asks the same as {@link Query.Unfinished}, which is refused while the resource's branches are held. An agent that
         * sends this one asks {@link MayCommit} before each commit.
         */
        record UnfinishedWhileHeld(ResourceName resource) implements RestoreQuery {}

        /** Asks what happens if the database loses commits. Answered with {@link Answer.OnLoss}. */
        record OnLoss(ResourceName resource) implements RestoreQuery {}

        /** Asks for the whole witness of an unfinished branch. Answered with {@link Answer.Marker}. */
        record Marker(ResourceName resource, Gtrid gtrid, int branchNumber) implements RestoreQuery {}

        /** Asks whether these prepared branches may be committed. Answered with {@link Answer.Clearances}. */
        record MayCommit(ResourceName resource, List<BranchId> branches) implements RestoreQuery {
            public MayCommit {
                branches = List.copyOf(branches);
            }
        }
    }
}

package io.nemcon.core.protocol;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer.PrimaryAnswer;
import org.jspecify.annotations.Nullable;

/** A question about transactions that one of their databases decides. */
public sealed interface DeciderQuery extends Query {

    /**
     * Asks which transactions this resource has to settle. Answered with {@link Answer.Outcomes}, at most {@link
     * DeciderCommand.Settle#GTRIDS_MAX}. For those that are PENDING: whether its database has committed them. For those
     * that are COMMITTED: whether a branch of them is still prepared there.
     */
    record ToSettle(ResourceName resource) implements DeciderQuery {}

    /** Asks which databases may have decided this transaction. Answered with {@link Answer.Deciders}. */
    record DecidersOf(Gtrid gtrid) implements DeciderQuery {}

    /**
     * Asks for the sessions about which this resource's agent has to send {@link DeciderCommand.Unreported}. Answered
     * with {@link Answer.Outcomes} of the first transaction of each, at most {@link DeciderCommand.Settle#GTRIDS_MAX}.
     */
    record ReportsOwed(ResourceName decider) implements DeciderQuery {}

    /**
     * Asks which databases still have to report commits that this resource may have lost when its server was restarted.
     * Answered with {@link Answer.Deciders}.
     */
    record ReportsAwaited(ResourceName resource) implements DeciderQuery {}

    /** Asks for the newest {@link DeciderCommand.Reached} of a resource. Answered with {@link Answer.LogPosition}. */
    record LogPosition(ResourceName resource) implements DeciderQuery {}

    /**
     * Asks which servers were found under this name. Answered with {@link PrimaryAnswer.Servers}.
     *
     * @param agent the session whose duty is wanted; null for none
     */
    record Servers(ResourceName resource, @Nullable SessionId agent) implements DeciderQuery {}

    /** Asks for the commit counters of a resource. Answered with {@link PrimaryAnswer.Counters}. */
    record Counters(ResourceName resource) implements DeciderQuery {}

    /** Asks which databases have a standalone agent only under another name. Answered with {@link PrimaryAnswer.Aliases}. */
    record Aliases() implements DeciderQuery {}
}

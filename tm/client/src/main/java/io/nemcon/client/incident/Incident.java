package io.nemcon.client.incident;

import java.time.Instant;
import java.util.List;

/**
 * An open incident: a problem that recovery agents must not resolve by themselves. Immutable.
 *
 * @param id its number in the ledger
 * @param kind as the manual and the command line name it, such as {@code RESOURCE_SET_BACK}
 * @param branch the branch that it is about; empty if it is about a whole resource
 * @param transaction the id for {@link Incidents#resolve}; empty if it is about no transaction of this ledger
 * @param evidence what an agent has found
 * @param meaning what has happened, in one sentence
 * @param advice instructions, each followed by the calls or commands that carry it out
 */
public record Incident(
        long id,
        String kind,
        String resource,
        String branch,
        String transaction,
        String evidence,
        Instant opened,
        String meaning,
        List<String> advice) {

    public Incident {
        advice = List.copyOf(advice);
    }

    /** Describes it in one line. */
    public String description() {
        return "incident " + id + " on resource " + resource + ": " + kind + ": " + meaning;
    }
}

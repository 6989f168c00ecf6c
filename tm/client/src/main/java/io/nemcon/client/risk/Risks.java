package io.nemcon.client.risk;

import java.util.List;

/**
 * The risks of one client: the answer to "is this application atomic?". Some show at start-up, and others when a path
 * of the code first runs. Thread-safe.
 */
public interface Risks {
    /** Has no risks. It is the default of implementations that were written before risks existed. */
    Risks NONE = List::of;

    /** Returns the risks in the order in which they were found, with accepted ones and checks that could not run. */
    List<Risk> list();

    /** Returns the risks that exist and have not been accepted. A test can assert that there are none. */
    default List<Risk> needingAttention() {
        return list().stream().filter(Risk::needsAttention).toList();
    }

    /** Returns what the client does about a risk that has not been accepted. */
    default RiskPolicy policy() {
        return RiskPolicy.WARN;
    }
}

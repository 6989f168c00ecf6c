package io.nemcon.client.risk;

/** What a client does about a risk that has not been accepted. */
public enum RiskPolicy {
    /** It logs the risk once, lists it, and goes on. */
    WARN,
    /** It also stops the start, or the statement or call before that has an effect. */
    REFUSE
}

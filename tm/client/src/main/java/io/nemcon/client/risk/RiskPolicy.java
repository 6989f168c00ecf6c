package io.nemcon.client.risk;

/** What a client does about a risk that has not been accepted. */
public enum RiskPolicy {
    /** It logs the risk once, lists it, and goes on, so that a first run shows all risks. Data can then go wrong. */
    WARN,
    /** It stops the start, or the statement or call before that has an effect. This is the default. */
    REFUSE
}

package io.nemcon.client.risk;

import java.util.Locale;

/**
 * A risk that was found in this application, or a check for one that could not run. Immutable.
 *
 * @param subject what it concerns, such as a resource, a bean, a method or a service; empty for the whole application
 * @param detail what was found, or why the check could not run
 */
public record Risk(RiskKind kind, String subject, String detail, Status status) {
    /** What the client does about a risk. */
    public enum Status {
        /** The application goes on with it, because the policy is {@link RiskPolicy#WARN}. */
        OPEN,
        /** What it concerns is stopped, because the policy is {@link RiskPolicy#REFUSE}. */
        REFUSED,
        /** The configuration accepts it. */
        ACCEPTED,
        /** The check could not run, so the risk may or may not exist. */
        NOT_CHECKED,
        /** Its kind is only a {@linkplain RiskKind#isNote note}, which stops nothing. */
        NOTE;

        /** The name in JSON and in metrics, such as {@code not-checked}. */
        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** The stable id of its kind. */
    public String id() {
        return kind.id();
    }

    /** The entry of {@code nemcon.accepted-risks} that accepts only this risk: {@code id:subject}, or the id. */
    public String key() {
        return subject.isEmpty() ? id() : id() + ":" + subject;
    }

    /** Whether somebody has to look at it: it exists, and has not been accepted. */
    public boolean needsAttention() {
        return status == Status.OPEN || status == Status.REFUSED;
    }

    /** Describes it for a log or an exception, with its remedy. */
    public String message() {
        String found = detail.endsWith(".") ? detail : detail + ".";
        return switch (status) {
            case NOT_CHECKED -> "not checked for " + key() + ": " + found;
            case ACCEPTED -> "accepted risk " + key();
            case NOTE -> "note " + key() + ": " + found + " " + kind.remedy();
            case OPEN, REFUSED ->
                (status == Status.OPEN ? "risk " : "refused risk ") + key() + ": " + found + " "
                        + kind.remedy().replaceFirst("\\.$", "") + "; to go on as it is, add '" + key()
                        + "' to nemcon.accepted-risks (NemconConfig.acceptedRisks, docs/reference/risks.md#" + id()
                        + ").";
        };
    }
}

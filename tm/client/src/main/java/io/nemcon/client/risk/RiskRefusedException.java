package io.nemcon.client.risk;

/**
 * A start, call or commit was stopped by {@link RiskPolicy#REFUSE}. A stopped JDBC statement throws an
 * {@code SQLException} that has this as its cause.
 */
public final class RiskRefusedException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    private final RiskKind kind;
    private final String subject;
    private final String detail;

    /** Creates the exception for a risk. */
    public RiskRefusedException(Risk risk) {
        super(risk.message());
        this.kind = risk.kind();
        this.subject = risk.subject();
        this.detail = risk.detail();
    }

    /** Returns the risk that was refused. */
    public Risk risk() {
        return new Risk(kind, subject, detail, Risk.Status.REFUSED);
    }
}

package io.nemcon.spring.boot.risk;

import io.nemcon.client.risk.RiskKind;

/** A risk that exists if the code that it concerns writes. */
record Suspicion(RiskKind kind, String subject, String detail) {}

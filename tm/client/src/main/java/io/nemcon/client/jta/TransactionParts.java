package io.nemcon.client.jta;

/** The parts of one transaction, for the class that ends it. */
record TransactionParts(
        NemconTransaction transaction,
        TransactionDeadline deadline,
        BranchList branches,
        Lifecycle lifecycle,
        Synchronizations synchronizations,
        Values values,
        Environment environment) {}

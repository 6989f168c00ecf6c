package io.nemcon.client.transaction;

import io.nemcon.client.branch.BranchSettings;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The isolation level and read-only mode that frameworks have asked for in one transaction. Thread-safe. */
public final class RequestedSettings {

    private volatile BranchSettings configured = BranchSettings.DEFAULTS;

    /** The isolation levels that running methods have asked for. */
    private final List<Integer> requiredLevels = new CopyOnWriteArrayList<>();

    public void configure(BranchSettings wanted) {
        configured = wanted;
    }

    public BranchSettings configured() {
        return configured;
    }

    /** Raises the isolation level until the returned action runs. */
    public Runnable requireIsolation(int level) {
        requiredLevels.add(level);
        return () -> requiredLevels.remove(Integer.valueOf(level));
    }

    int requiredIsolation() {
        return requiredLevels.isEmpty()
                ? BranchSettings.DEFAULT_ISOLATION
                : requiredLevels.stream().reduce(BranchSettings.DEFAULT_ISOLATION, Math::max);
    }

    BranchSettings ofNextBranch() {
        BranchSettings wanted = configured;
        int required = requiredIsolation();
        return required > wanted.isolation() ? new BranchSettings(required, wanted.readOnly()) : wanted;
    }
}

package io.nemcon.benchmarks.load;

import io.nemcon.benchmarks.system.Bank;
import io.nemcon.benchmarks.system.SystemName;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a process that measures transactions. Immutable.
 *
 * @param workload its name in the result
 * @param folder for the system's log
 * @param endpoints of the group, for a system that needs one
 * @param nodes process ids of that group
 * @param bank for transfers; without one, transactions have two resources that do nothing
 */
public record LoadConfig(
        String workload,
        SystemName system,
        LoadOptions options,
        Path folder,
        @Nullable String endpoints,
        List<Long> nodes,
        @Nullable Bank bank) {}

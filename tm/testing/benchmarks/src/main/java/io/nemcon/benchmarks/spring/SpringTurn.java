package io.nemcon.benchmarks.spring;

import io.nemcon.benchmarks.result.SpringWork;

/**
 * The load of one turn.
 *
 * @param workload its name in the result
 */
public record SpringTurn(String workload, SpringWork work, int threads, int millis) {}

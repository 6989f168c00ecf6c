package io.nemcon.simulation.log;

/**
 * A committed entry: durable on a majority.
 *
 * @param proposedNs when its leader proposed it
 * @param wallMs that leader's wall clock at this time
 */
public record LogEntry(long index, long term, byte[] bytes, long proposedNs, long wallMs) {}

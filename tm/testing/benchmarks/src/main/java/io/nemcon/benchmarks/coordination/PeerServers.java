package io.nemcon.benchmarks.coordination;

import io.nemcon.fixtures.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Starts the servers of one system, and tells when they serve. */
interface PeerServers {

    /**
     * Size of a group of such servers.
     *
     * @param count of servers
     * @param voters how many of the first of them vote
     * @param portsEach that a server needs
     */
    record Size(int count, int voters, int portsEach, boolean areJvms) {}

    Size size();

    /**
     * Starts one.
     *
     * @param number from 0 on
     * @param ports of all servers
     * @param folder for its files
     */
    ChildProcess start(int number, List<List<Integer>> ports, Path folder) throws IOException;

    /** Where clients find this one. */
    String endpoint(List<Integer> ports);

    /** Whether it answers, and knows a leader. */
    boolean serves(List<Integer> ports) throws InterruptedException;
}

/**
 * The machine that a process runs on, as a port: clock, threads, waiting, random numbers. Nodes, clients and agents do
 * everything that is not pure through it, so that a simulation can stand in for the machine.
 *
 * <p>The threads of a node, a client and an agent:
 *
 * <pre>
 * nemcon-apply           owns the state of a node; in an application nemcon-log
 * nemcon-tick            wakes it every 50 ms, and less often while it is idle
 * nemcon-members         changes the group's members
 * nemcon-heaps           asks the voters for their heaps, for the memory budget
 * nemcon-voters          looks up the voters whose addresses the leader tells its clients
 * nemcon-tree            owns the tree of ZooKeeper's clients, once that is used
 * nemcon-mirror          copies service instances from that tree into the registry, once there may be any
 * nemcon-zookeeper-*     serves their sockets
 * nemcon-watches         tells watchers of changes
 * nemcon-wire-*          serves sockets, and never blocks
 * nemcon-session-*       sends a client's heartbeats and reports
 * nemcon-registry-*      keeps a client's instances registered
 * nemcon-listener-*      calls the application's listeners, which may block
 * nemcon-elected         tells a candidate that it leads, and does what follows, which may block
 * nemcon-agents          tells when the recovery of a database is due
 * nemcon-agent-*         recovers one database after another
 * </pre>
 *
 * Work and commits run on the application's own threads, which may also write their decision to a ledger inside it.
 *
 * <p>May import: nothing of the project. Start reading at {@link io.nemcon.node.host.Host}.
 */
@NullMarked
package io.nemcon.node.host;

import org.jspecify.annotations.NullMarked;

package io.nemcon.simulation.network;

import io.nemcon.simulation.machine.Machine;

/** Observes the messages between clients and services. Must change nothing. */
public interface Wiretap {

    /** A client has handed a request to its connection, so that it may arrive from now on. */
    void sent(Machine client, int method, byte[] payload);

    /** A service has answered a request that it received at {@code receivedNs}. */
    void answered(Machine server, Object connection, long receivedNs, int method, byte[] request, byte[] reply);

    /** A service sends a client a message that was not requested. */
    void pushed(Machine server, int method, byte[] payload);

    /** A service was told that a connection is gone. */
    void closed(Machine server, Object connection);
}

package io.nemcon.server.access;

import io.nemcon.wire.WireCall;
import io.nemcon.wire.server.ForwardingCall;

/** A call with another method and payload than those that arrived. */
record ChangedCall(WireCall call, int method, byte[] payload) implements ForwardingCall {}

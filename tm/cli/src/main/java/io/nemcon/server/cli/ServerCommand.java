package io.nemcon.server.cli;

/**
 * {@code nemcon server} under its former name.
 *
 * @deprecated use {@link io.nemcon.daemon.server.ServerCommand}
 */
@Deprecated
public final class ServerCommand extends io.nemcon.daemon.server.ServerCommand {}

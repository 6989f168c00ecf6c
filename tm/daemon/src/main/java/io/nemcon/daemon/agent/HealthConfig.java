package io.nemcon.daemon.agent;

import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of the health check.
 *
 * @param listen its address; null if there is none
 */
public record HealthConfig(@Nullable InetSocketAddress listen, int preparedWarningPercent) {}

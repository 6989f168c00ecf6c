package io.nemcon.spring.boot.cloud;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Properties of service discovery with Spring Cloud: {@code nemcon.discovery.*}.
 *
 * @param enabled Whether Spring Cloud uses Nemcon's registry. By default it does if nemcon.group is set, and the
 *     application has Spring Cloud LoadBalancer and no other registry.
 * @param host Host name or IP address at which others reach this instance. Default: server.address, or else the first
 *     address that is not a loopback address.
 * @param port Port at which others reach this instance. Default: the port that the web server listens on.
 * @param secure Whether others reach this instance by HTTPS. By default they do if the web server uses TLS.
 * @param instanceId Id of this instance, unique within its service. Default: its address.
 * @param metadata Metadata that this instance is registered with.
 * @param healthInterval Time between two checks of the actuator's health indicators.
 * @param ignoredHealthIndicators Names of the health indicators that do not affect the registered health, such as mail.
 *     An asterisk means all.
 * @param drainTime How long the web server still accepts requests at shutdown, after the instance was marked as
 *     draining.
 */
@ConfigurationProperties("nemcon.discovery")
public record DiscoveryProperties(
        @Nullable Boolean enabled,
        @Nullable String host,
        @Nullable Integer port,
        @Nullable Boolean secure,
        @Nullable String instanceId,
        @DefaultValue Map<String, String> metadata,
        @DefaultValue("5s") Duration healthInterval,
        @DefaultValue List<String> ignoredHealthIndicators,
        @DefaultValue("2s") Duration drainTime) {}

package io.nemcon.spring.boot.cloud;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/** Properties of service discovery with Spring Cloud: {@code nemcon.discovery.*}. */
@ConfigurationProperties("nemcon.discovery")
public class DiscoveryProperties {

    /**
     * Whether Spring Cloud uses Nemcon's registry. By default it does if nemcon.group is set, and the application has
     * Spring Cloud LoadBalancer and no other registry.
     */
    private @Nullable Boolean enabled;

    /**
     * Host name or IP address at which others reach this instance. Default: server.address, or else the first address
     * that is not a loopback address.
     */
    private @Nullable String host;

    /** Port at which others reach this instance. Default: the port that the web server listens on. */
    private @Nullable Integer port;

    /** Whether others reach this instance by HTTPS. By default they do if the web server uses TLS. */
    private @Nullable Boolean secure;

    /** Id of this instance, unique within its service. Default: its address. */
    private @Nullable String instanceId;

    /** Metadata that this instance is registered with. */
    private Map<String, String> metadata = new LinkedHashMap<>();

    /** Time between two checks of the actuator's health indicators. */
    private Duration healthInterval = Duration.ofSeconds(5);

    /** Names of the health indicators that do not affect the registered health, such as mail. An asterisk means all. */
    private List<String> ignoredHealthIndicators = new ArrayList<>();

    /** How long the web server still accepts requests at shutdown, after the instance was marked as draining. */
    private Duration drainTime = Duration.ofSeconds(2);

    public @Nullable Boolean getEnabled() {
        return enabled;
    }

    public void setEnabled(@Nullable Boolean enabled) {
        this.enabled = enabled;
    }

    public @Nullable String getHost() {
        return host;
    }

    public void setHost(@Nullable String host) {
        this.host = host;
    }

    public @Nullable Integer getPort() {
        return port;
    }

    public void setPort(@Nullable Integer port) {
        this.port = port;
    }

    public @Nullable Boolean getSecure() {
        return secure;
    }

    public void setSecure(@Nullable Boolean secure) {
        this.secure = secure;
    }

    public @Nullable String getInstanceId() {
        return instanceId;
    }

    public void setInstanceId(@Nullable String instanceId) {
        this.instanceId = instanceId;
    }

    public Map<String, String> getMetadata() {
        return metadata;
    }

    public void setMetadata(Map<String, String> metadata) {
        this.metadata = metadata;
    }

    public Duration getHealthInterval() {
        return healthInterval;
    }

    public void setHealthInterval(Duration healthInterval) {
        this.healthInterval = healthInterval;
    }

    public List<String> getIgnoredHealthIndicators() {
        return ignoredHealthIndicators;
    }

    public void setIgnoredHealthIndicators(List<String> ignoredHealthIndicators) {
        this.ignoredHealthIndicators = ignoredHealthIndicators;
    }

    public Duration getDrainTime() {
        return drainTime;
    }

    public void setDrainTime(Duration drainTime) {
        this.drainTime = drainTime;
    }
}

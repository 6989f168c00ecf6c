package io.nemcon.spring.boot.datasource;

import io.nemcon.spring.failure.UnsafeBeanException;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Refuses to open the named databases if a test or Docker Compose has started a database that nothing would use. Spring
 * Boot gives such connection details only to a DataSource that it creates, and it creates none beside named databases.
 * The application would then work in the databases of its properties, which a test may empty.
 */
final class UnusedConnectionDetails implements SmartInitializingSingleton {

    static final String BEAN = "nemconUnusedConnectionDetails";

    /** The attribute by which Spring Boot 3.4 and later mark the connection details of a container. */
    private static final String CONTAINER_IMAGE =
            "org.springframework.boot.autoconfigure.container.ContainerImageMetadata";

    private static final Pattern SERVER = Pattern.compile("jdbc:([^/]*)//([^/:?;,]+|\\[[^]]+])(?::(\\d+))?.*");
    private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "[::1]");
    private static final Map<String, String> DEFAULT_PORTS =
            Map.of("postgresql:", "5432", "mysql:", "3306", "mariadb:", "3306", "sqlserver:", "1433");

    private final ConfigurableListableBeanFactory beans;
    private final Environment environment;

    private UnusedConnectionDetails(ConfigurableListableBeanFactory beans, Environment environment) {
        this.beans = beans;
        this.environment = environment;
    }

    /** Checks before any named database is opened or migrated. */
    static UnusedConnectionDetails checkNow(ConfigurableListableBeanFactory beans, Environment environment) {
        UnusedConnectionDetails details = new UnusedConnectionDetails(beans, environment);
        details.check(server -> false);
        return details;
    }

    /** A DataSource bean of the application's own may use the details, which shows only when it exists. */
    static UnusedConnectionDetails checkAfterOwnDataSources(
            ConfigurableListableBeanFactory beans, Environment environment) {
        return new UnusedConnectionDetails(beans, environment);
    }

    @Override
    public void afterSingletonsInstantiated() {
        check(this::isUsedByOwnBean);
    }

    private boolean isUsedByOwnBean(Map.Entry<String, String> started) {
        return beans.getDependentBeans(started.getKey()).length > 0
                || beans.getBeansOfType(DataSource.class, false, false).values().stream()
                        .anyMatch(source -> mayLeadTo(source, started.getValue()));
    }

    private static boolean mayLeadTo(DataSource source, String server) {
        try (Connection connection = source.getConnection()) {
            return serverOf(connection.getMetaData().getURL()).equals(server);
        } catch (SQLException | RuntimeException unknown) {
            return true; // such as a router without a key
        }
    }

    private void check(Predicate<Map.Entry<String, String>> isUsedElsewhere) {
        Set<String> configured = configuredServers(environment);
        Map<String, String> started = startedServers(beans, bean -> true);
        // Docker Compose may also start the database of another program, so one that is used is enough.
        if (!started.isEmpty()
                && Collections.disjoint(started.values(), configured)
                && started.entrySet().stream().noneMatch(isUsedElsewhere)) {
            throw new UnsafeBeanException(
                    "The connection details " + started.keySet() + ", as from @ServiceConnection or Docker Compose,"
                            + " would be ignored, and the application would use the databases of "
                            + NamedDatabases.PREFIX + ".* instead.",
                    "Set " + NamedDatabases.PREFIX + ".NAME.url, username and password to those of the container, for"
                            + " example in a @DynamicPropertySource method. If the application does not use a service"
                            + " of Docker Compose, give that service the label org.springframework.boot.ignore.");
        }
    }

    /** Whether this URL leads to a container that Spring Boot has started with Testcontainers or Docker Compose. */
    static boolean isOfContainer(ConfigurableListableBeanFactory beans, String url) {
        Predicate<String> hasImage = bean -> beans.containsBeanDefinition(bean)
                && beans.getBeanDefinition(bean).hasAttribute(CONTAINER_IMAGE);
        return startedServers(beans, hasImage).containsValue(serverOf(url));
    }

    /** Returns the server of each wanted bean with connection details, by the bean's name. */
    private static Map<String, String> startedServers(ListableBeanFactory beans, Predicate<String> wanted) {
        Map<String, String> servers = new LinkedHashMap<>();
        ClassLoader loader = UnusedConnectionDetails.class.getClassLoader();
        for (String name : List.of(BootTypes.CONNECTION_DETAILS_3, BootTypes.CONNECTION_DETAILS_4)) {
            if (ClassUtils.isPresent(name, loader)) {
                Class<?> type = ClassUtils.resolveClassName(name, loader);
                Method url = ClassUtils.getMethod(type, "getJdbcUrl");
                Stream.of(beans.getBeanNamesForType(type, true, false))
                        .filter(wanted)
                        .forEach(bean -> servers.put(
                                bean,
                                serverOf(String.valueOf(ReflectionUtils.invokeMethod(url, beans.getBean(bean))))));
            }
        }
        return servers;
    }

    private static Set<String> configuredServers(Environment environment) {
        Set<String> servers = new HashSet<>();
        for (ConfigurationPropertyName property : PropertyNames.below(environment, NamedDatabases.PREFIX)) {
            if (Set.of("url", "jdbcurl").contains(property.getLastElement(Form.UNIFORM))) {
                Binder.get(environment)
                        .bind(property, Bindable.of(String.class))
                        .ifBound(url -> servers.add(serverOf(url)));
            }
        }
        return servers;
    }

    /** Returns the host and port of a URL, because one container may have several of the databases. */
    private static String serverOf(String url) {
        Matcher server = SERVER.matcher(url);
        if (!server.matches()) {
            return url;
        }
        String host = server.group(2).toLowerCase(Locale.ROOT);
        String port = server.group(3) == null ? DEFAULT_PORTS.getOrDefault(server.group(1), "") : server.group(3);
        return (LOOPBACK.contains(host) ? "localhost" : host) + ":" + port;
    }
}

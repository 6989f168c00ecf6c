package io.nemcon.xa.conformance;

import com.alibaba.druid.filter.stat.StatFilter;
import com.alibaba.druid.pool.DruidDataSource;
import io.nemcon.agent.ResourceAddress;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.spi.Mode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The settings of a data source, in a form that can be passed to another process. The user is empty if the URL contains
 * it.
 */
record ContractLogin(String url, String user, String password, Mode mode, Map<String, String> properties) {

    private static final String BORROWED_POOL_PROPERTY = "nemcon.test.borrows";
    private static final String POOL_ONLY_PROPERTY = "nemcon.test.poolOnly";

    /** Returns settings with which the data source borrows its connections from a Druid pool with filters. */
    ContractLogin withBorrowedPool() {
        return withProperties(Map.of(BORROWED_POOL_PROPERTY, "true"));
    }

    /** Returns settings with which the data source gets such a pool, but neither its URL nor its login. */
    ContractLogin withPoolOnly() {
        return withProperties(Map.of(POOL_ONLY_PROPERTY, "true"));
    }

    ContractLogin withUser(String otherUser, String otherPassword) {
        return new ContractLogin(url, otherUser, otherPassword, mode, properties);
    }

    ContractLogin withUrl(String otherUrl) {
        return new ContractLogin(otherUrl, user, password, mode, properties);
    }

    ContractLogin withProxyPort(int serverPort, int proxyPort) {
        Map<String, String> moved = new HashMap<>(properties);
        moved.replaceAll((key, value) -> value.replace(":" + serverPort, ":" + proxyPort));
        return withUrl(url.replace(":" + serverPort, ":" + proxyPort)).withProperties(moved);
    }

    ContractLogin withProperties(Map<String, String> additional) {
        Map<String, String> all = new HashMap<>(properties);
        all.putAll(additional);
        return new ContractLogin(url, user, password, mode, all);
    }

    NemconDataSourceBuilder configure(NemconDataSourceBuilder source) {
        properties.forEach(source::property);
        if (properties.containsKey(POOL_ONLY_PROPERTY)) {
            return source.borrowFrom(newPool()).mode(mode);
        }
        if (!user.isEmpty()) {
            source.user(user).password(password);
        }
        if (properties.containsKey(BORROWED_POOL_PROPERTY)) {
            source.borrowFrom(newPool());
        }
        boolean hasNoUrl = properties.containsKey(ResourceAddress.DRIVER_CLASS);
        return source.url(hasNoUrl ? "" : url).mode(mode);
    }

    private DruidDataSource newPool() {
        DruidDataSource pool = new DruidDataSource();
        pool.setUrl(url);
        pool.setUsername(user);
        pool.setPassword(password);
        pool.setMaxActive(NemconDataSourceBuilder.POOL_SIZE);
        pool.setMaxWait(30_000);
        pool.setTestWhileIdle(false);
        pool.setProxyFilters(List.of(new StatFilter()));
        properties.forEach((key, value) -> {
            if (!key.startsWith("nemcon.")) {
                pool.addConnectionProperty(key, value);
            }
        });
        return pool;
    }

    List<String> toArguments() {
        List<String> arguments = new ArrayList<>(List.of(url, user, password, mode.name()));
        properties.forEach((key, value) -> arguments.addAll(List.of(key, value)));
        return arguments;
    }

    static ContractLogin fromArguments(List<String> arguments) {
        Map<String, String> properties = new HashMap<>();
        for (int i = 4; i < arguments.size(); i += 2) {
            properties.put(arguments.get(i), arguments.get(i + 1));
        }
        return new ContractLogin(
                arguments.get(0), arguments.get(1), arguments.get(2), Mode.valueOf(arguments.get(3)), properties);
    }
}

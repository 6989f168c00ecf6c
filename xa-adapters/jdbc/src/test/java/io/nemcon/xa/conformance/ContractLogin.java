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

/** The settings of a data source, in a form that can be passed to another process. An empty user is in the URL. */
record ContractLogin(String url, String user, String password, Mode mode, Map<String, String> properties) {

    private static final String BORROWS = "nemcon.test.borrows";

    /** Has the data source borrow its connections from a Druid pool with filters. */
    ContractLogin borrowing() {
        return with(Map.of(BORROWS, "true"));
    }

    ContractLogin as(String otherUser, String itsPassword) {
        return new ContractLogin(url, otherUser, itsPassword, mode, properties);
    }

    ContractLogin at(String otherUrl) {
        return new ContractLogin(otherUrl, user, password, mode, properties);
    }

    ContractLogin throughPort(int own, int proxy) {
        Map<String, String> moved = new HashMap<>(properties);
        moved.replaceAll((key, value) -> value.replace(":" + own, ":" + proxy));
        return at(url.replace(":" + own, ":" + proxy)).with(moved);
    }

    ContractLogin with(Map<String, String> further) {
        Map<String, String> all = new HashMap<>(properties);
        all.putAll(further);
        return new ContractLogin(url, user, password, mode, all);
    }

    NemconDataSourceBuilder configure(NemconDataSourceBuilder source) {
        properties.forEach(source::property);
        if (!user.isEmpty()) {
            source.user(user).password(password);
        }
        if (properties.containsKey(BORROWS)) {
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

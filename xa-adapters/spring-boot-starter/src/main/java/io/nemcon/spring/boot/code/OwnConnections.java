package io.nemcon.spring.boot.code;

import io.nemcon.spring.boot.code.ClassFile.Code;
import io.nemcon.spring.boot.code.ClassFile.Member;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import javax.sql.CommonDataSource;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/**
 * Finds the classes that call {@code DriverManager}, or create a data source that cannot become a bean. It follows
 * calls and not values, so a data source counts as managed wherever the code around it can hand one to Spring.
 */
record OwnConnections(ApplicationCode code) {
    /** Libraries' classes with methods that create a data source. */
    private static final List<String> FACTORIES =
            List.of("DataSourceBuilder", "DataSourceFactory", "EmbeddedDatabaseBuilder");

    /** What takes a data source and has it managed, apart from a router. */
    private static final List<String> RECEIVERS = List.of(
            "io.nemcon.xa.",
            "org.springframework.beans.factory.support.",
            "org.springframework.beans.factory.config.",
            "org.springframework.context.support.GenericApplicationContext");

    /** Beans that send the application's statements to whatever data source they were given. */
    private static final List<String> CLIENTS =
            List.of("org.springframework.jdbc.core.", "org.apache.ibatis.", "org.mybatis.", "org.jooq.", "org.jdbi.");

    /** @param found gets the name of each such class, and what it does */
    void find(BiConsumer<String, String> found) {
        for (ClassFile type : code.classes()) {
            for (Code method : type.methods()) {
                for (Member use : method.uses()) {
                    users(type, method, use)
                            .map(Code::method)
                            .filter(user -> !code.isInactive(user.owner()))
                            .forEach(user -> found.accept(user.owner(), describe(user, use)));
                }
            }
        }
    }

    private Stream<Code> users(ClassFile type, Code method, Member use) {
        if (isDriverManager(use)) {
            return code.isSubtype(type.name(), CommonDataSource.class) ? Stream.of() : Stream.of(method);
        }
        if (!createsDataSource(use)) {
            return Stream.of();
        }
        return ApplicationCode.reachable(List.of(method), this::receiversOfResult).stream()
                .filter(holder -> !returnsDataSource(holder) && !mayHandOver(holder));
    }

    private static String describe(Member user, Member use) {
        return "the method " + user.owner() + "." + user.name()
                + (isDriverManager(use)
                        ? " calls DriverManager.getConnection"
                        : " creates a data source with " + use.owner() + ", which does not become a bean");
    }

    private static boolean isDriverManager(Member use) {
        return use.owner().equals("java.sql.DriverManager") && use.name().equals("getConnection");
    }

    /** A wrapper or a router has no connections of its own. */
    private boolean createsDataSource(Member use) {
        String owner = use.owner();
        if (owner.startsWith("io.nemcon.xa.")) {
            return false;
        }
        if (!use.isConstructor()) {
            return FACTORIES.stream().anyMatch(owner::endsWith)
                    && !code.contains(owner)
                    && code.isSubtype(use.returnType(), CommonDataSource.class);
        }
        return owner.endsWith("DataSource")
                && !use.descriptor().contains("DataSource;")
                && !use.descriptor().contains("Ljava/sql/Connection;")
                && !code.contains(owner)
                && code.isSubtype(owner, CommonDataSource.class)
                && !code.isSubtype(owner, DelegatingDataSource.class)
                && !isRouter(owner);
    }

    private Stream<Code> receiversOfResult(Code method) {
        return returnsDataSource(method) && !code.isBeanMethod(method) ? code.callersOf(method).stream() : Stream.of();
    }

    private boolean returnsDataSource(Code method) {
        return code.isSubtype(method.method().returnType(), CommonDataSource.class);
    }

    /** What the constructor of another class creates stays with its object, whoever calls it. */
    private boolean mayHandOver(Code holder) {
        if (code.isBeanMethod(holder)) {
            return !ApplicationPackages.startsWithAny(holder.method().returnType(), CLIENTS);
        }
        return ApplicationCode.reachable(
                        List.of(holder),
                        method -> method.method().isConstructor() ? Stream.of() : code.callersOf(method).stream())
                .stream()
                .anyMatch(caller -> code.isBeanMethod(caller) || suppliesDataSources(code.classOf(caller)));
    }

    private boolean suppliesDataSources(ClassFile type) {
        return code.isSubtype(type.name(), CommonDataSource.class)
                || code.isSubtype(type.name(), FactoryBean.class)
                || type.superclass().startsWith("org.hibernate.")
                || type.uses(RECEIVERS)
                || type.methods().stream()
                        .anyMatch(method -> (returnsDataSource(method) && code.isBeanMethod(method))
                                || method.uses().stream().anyMatch(use -> isRouter(use.owner())));
    }

    /** The router of dynamic-datasource has only the name in common with Spring's. */
    private boolean isRouter(String type) {
        return type.endsWith("RoutingDataSource") || code.isSubtype(type, AbstractRoutingDataSource.class);
    }
}

package io.nemcon.spring.boot.resource;

import io.nemcon.core.id.ResourceName;
import org.springframework.core.env.Environment;

/**
 * Names for databases and brokers that have none of their own. They are made from the application's name, so that two
 * applications with one database each can share a group.
 */
public record ResourceNames(Environment environment) {

    /** The name of the bean of an application's only database, as in Spring Boot. */
    public static final String ONLY_DATA_SOURCE = "dataSource";

    private static final String SPRING_NAME = "spring.datasource.name";

    private static final String NOT_IN_NAMES = "[^A-Za-z0-9._-]";

    /** Characters of a bean's name that a resource's name keeps. A hash stands for the rest. */
    private static final int BEAN_LENGTH_MAX = 36;

    /** Returns the name of the application's only database. */
    public String database() {
        String said = environment.getProperty(SPRING_NAME);
        return said == null ? of("") : said;
    }

    /** Returns the name of the database behind a DataSource bean of the application's own. */
    public String ofDataSource(String bean) {
        if (bean.equals(ONLY_DATA_SOURCE)) {
            return database();
        }
        String plain = bean.replaceAll(NOT_IN_NAMES, "-");
        return of(
                plain.equals(bean) && plain.length() <= BEAN_LENGTH_MAX
                        ? "-" + plain
                        : "-" + plain.substring(0, Math.min(plain.length(), BEAN_LENGTH_MAX)) + "-"
                                + Integer.toHexString(bean.hashCode()));
    }

    /**
     * Returns a name made from the application's.
     *
     * @param what what it ends with, such as "-jms"
     */
    public String of(String what) {
        String application =
                environment.getProperty("nemcon.name", environment.getProperty("spring.application.name", ""));
        String name =
                application.isBlank() ? "application" : application.strip().replaceAll(NOT_IN_NAMES, "-");
        return name.substring(0, Math.min(name.length(), ResourceName.LENGTH_MAX - what.length())) + what;
    }
}

package io.nemcon.springcloud;

import org.springframework.boot.builder.SpringApplicationBuilder;

/** What the applications of these tests have in common. */
final class Applications {

    private Applications() {}

    /** Leaves out JPA, by its names in Spring Boot 3 and 4, because it only slows the start down. */
    static SpringApplicationBuilder of(Class<?> type, String name) {
        return new SpringApplicationBuilder(type)
                .properties(
                        "spring.application.name=" + name,
                        "spring.main.banner-mode=off",
                        "logging.level.root=warn",
                        "server.address=127.0.0.1",
                        "spring.cloud.inetutils.ignored-interfaces=.*",
                        "spring.data.jpa.repositories.enabled=false",
                        "spring.autoconfigure.exclude="
                                + "org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration,"
                                + "org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration");
    }
}

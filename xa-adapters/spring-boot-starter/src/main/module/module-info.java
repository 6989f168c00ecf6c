/**
 * Transactions over several databases in a Spring Boot application. Open, because Spring makes beans of its classes.
 */
open module io.nemcon.spring.boot {
    requires static org.jspecify;
    requires io.nemcon.services;
    requires io.nemcon.servlet;
    requires io.nemcon.spring;
    requires transitive io.nemcon.xa;
    requires org.slf4j;
    requires spring.aop;
    requires spring.beans;
    requires spring.boot;
    requires spring.boot.autoconfigure;
    requires spring.context;
    requires spring.core;
    requires spring.expression;
    requires spring.jdbc;
    requires spring.tx;

    // What an application may have, and does not need.
    requires static embedded.postgres;
    requires static feign.core;
    requires static flyway.core;
    requires static io.grpc;
    requires static io.nemcon.jms;
    requires static io.nemcon.kafka;
    requires static io.opentelemetry.api;
    requires static io.opentelemetry.context;
    requires static jakarta.messaging;
    requires static jakarta.persistence;
    requires static jakarta.servlet;
    requires static liquibase.core;
    requires static micrometer.core;
    requires static net.javacrumbs.shedlock.core;
    requires static org.eclipse.persistence.core;
    requires static org.hibernate.orm.core;
    requires static org.mybatis;
    requires static org.mybatis.spring;
    requires static org.reactivestreams;
    requires static pooled.jms;
    requires static reactor.core;
    requires static spring.boot.actuator;
    requires static spring.boot.health;
    requires static spring.cloud.commons;
    requires static spring.grpc.core;
    requires static spring.integration.core;
    requires static spring.jms;
    requires static spring.kafka;
    requires static spring.orm;
    requires static spring.test;
    requires static spring.web;
    requires static spring.webflux;

    exports io.nemcon.spring.boot;
    exports io.nemcon.spring.boot.lock;
    exports io.nemcon.spring.boot.test;

    uses io.nemcon.agent.outbox.TargetProvider;
}

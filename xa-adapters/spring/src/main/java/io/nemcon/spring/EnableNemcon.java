package io.nemcon.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.context.annotation.Import;

/** Adds the {@link NemconBeans} to an application without Spring Boot. Use it beside {@code @EnableTransactionManagement}. */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@Import(NemconBeans.class)
public @interface EnableNemcon {}

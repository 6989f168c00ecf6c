package io.nemcon.calls;

import org.apache.dubbo.config.spring.context.annotation.EnableDubbo;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** The caller, as it is written with Spring Boot: nothing in it speaks of transactions over several services. */
@SpringBootApplication
@EnableDubbo
class OrderApplication {}

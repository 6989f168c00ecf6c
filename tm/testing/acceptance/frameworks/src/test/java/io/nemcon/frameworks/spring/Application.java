package io.nemcon.frameworks.spring;

import io.nemcon.spring.EnableNemcon;
import org.springframework.context.annotation.Configuration;
import org.springframework.transaction.annotation.EnableTransactionManagement;

/** The configuration that the manual shows. */
@Configuration
@EnableNemcon
@EnableTransactionManagement
class Application {}

/**
 * The Spring Boot service that the benchmark runs three times for each system. Only the implementation of
 * {@link io.nemcon.seata.service.GlobalTransaction} differs between the systems. It must not import the harness, which
 * is not on its class path.
 */
package io.nemcon.seata.service;

/** Runs Spring Cloud's clients for Eureka and Consul against a group, with Spring Boot 3 and 4. */
package io.nemcon.discovery.clients;

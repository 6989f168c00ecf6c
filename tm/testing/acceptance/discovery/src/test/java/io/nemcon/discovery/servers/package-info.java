/** Compares a node's answers with those of the real servers of Eureka and Consul. */
package io.nemcon.discovery.servers;

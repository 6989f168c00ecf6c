/** Measures what the clients of Eureka and Consul cost a group. */
package io.nemcon.discovery.load;

/** Runs applications with Spring Cloud Zookeeper against a node's port for ZooKeeper's clients. */
@NullMarked
package io.nemcon.springcloud;

import org.jspecify.annotations.NullMarked;

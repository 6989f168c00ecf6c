/**
 * The rules that say what is wrong with a group, and how bad it is. The console, the command line's checks, the health
 * routes of nodes and agents, and the metric behind the alerts all take their verdict from here. The rules are
 * functions of what they are given: they ask nobody and read no clock.
 *
 * <p>May import: {@code core}, {@code node}, {@code node.budget}, {@code node.recent}. Start reading at {@link
 * io.nemcon.node.health.Rule}.
 */
@NullMarked
package io.nemcon.node.health;

import org.jspecify.annotations.NullMarked;

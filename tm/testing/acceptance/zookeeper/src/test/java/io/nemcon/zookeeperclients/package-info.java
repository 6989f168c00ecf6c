/**
 * Runs ZooKeeper's real clients against three node processes, which are killed, restarted and upgraded meanwhile. Start
 * reading at {@link io.nemcon.zookeeperclients.Recipes}.
 */
@NullMarked
package io.nemcon.zookeeperclients;

import org.jspecify.annotations.NullMarked;

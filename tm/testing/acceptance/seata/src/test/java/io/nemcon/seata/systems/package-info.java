/**
 * Starts the databases, the coordinator and the services of each system. Start reading at
 * {@link io.nemcon.seata.systems.Deployment}.
 */
package io.nemcon.seata.systems;

/**
 * Sends transfers to the systems, checks the money and reports the throughput. Start reading at
 * {@link io.nemcon.seata.load.SeataBenchmark}.
 */
package io.nemcon.seata.load;

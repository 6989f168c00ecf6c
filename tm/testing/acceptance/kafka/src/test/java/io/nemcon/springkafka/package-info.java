/** Spring Kafka applications with the starter, on real brokers and a real database. */
package io.nemcon.springkafka;

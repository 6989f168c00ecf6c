/** Consumes from Kafka and produces to it in the transactions of databases. */
module io.nemcon.kafka {
    requires static org.jspecify;
    requires transitive io.nemcon.agent;
    requires transitive kafka.clients;
    requires org.slf4j;

    exports io.nemcon.kafka;

    provides io.nemcon.agent.outbox.TargetProvider with
            io.nemcon.kafka.internal.KafkaTargetProvider;
}

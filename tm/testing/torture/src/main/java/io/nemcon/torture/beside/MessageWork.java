package io.nemcon.torture.beside;

import io.nemcon.client.Nemcon;
import io.nemcon.jms.NemconConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import org.apache.activemq.artemis.jms.client.ActiveMQXAConnectionFactory;

/** Sends orders to a broker, and receives them. */
final class MessageWork implements BesideWork {

    /** The broker's name in the group. */
    static final String JOBS = "jobs";

    private static final long RECEIVE_MS = 5_000;

    private final NemconConnectionFactory jobs;

    MessageWork(BesideConfig config, Nemcon nemcon) {
        jobs = NemconConnectionFactory.builder(nemcon, JOBS)
                .broker(new ActiveMQXAConnectionFactory(config.other()))
                .build();
    }

    @Override
    public void order(String number) {
        try (JMSContext context = jobs.createContext()) {
            context.createProducer().send(context.createQueue(BrokerProcess.QUEUE), number);
        }
    }

    @Override
    public String receive() throws JMSException {
        try (JMSContext context = jobs.createContext();
                JMSConsumer consumer = context.createConsumer(context.createQueue(BrokerProcess.QUEUE))) {
            Message order = consumer.receive(RECEIVE_MS);
            if (order == null) {
                throw new JMSException("there is no message");
            }
            return order.getBody(String.class);
        }
    }

    @Override
    public void close() {
        jobs.close();
    }
}

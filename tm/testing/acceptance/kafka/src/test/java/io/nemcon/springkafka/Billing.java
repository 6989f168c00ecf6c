package io.nemcon.springkafka;

import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Transactional;

/** Writes a row and sends a record, as an application without Nemcon would. */
public class Billing {

    @PersistenceContext
    private EntityManager entities;

    @Autowired
    private KafkaTemplate<String, String> template;

    @Transactional
    public void bill(String listener, String key, String input) {
        template.send(listener + "-out", key, input).join();
        entities.persist(new Done(listener, input));
    }

    @Transactional(isolation = Isolation.SERIALIZABLE)
    public void billSerializably(String listener) {
        bill(listener, "key", (String)
                entities.createNativeQuery("show transaction_isolation").getSingleResult());
    }
}

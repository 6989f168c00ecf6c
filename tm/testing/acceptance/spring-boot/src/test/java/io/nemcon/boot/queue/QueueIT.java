package io.nemcon.boot.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.spring.boot.test.ThrowAwayDatabases;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.test.context.ActiveProfiles;

/** A broker takes part in transactions by its properties alone. */
@SpringBootTest
@ThrowAwayDatabases
@ActiveProfiles("queue")
class QueueIT {

    @Autowired
    private OrderSender orders;

    @Autowired
    private JdbcTemplate database;

    @Autowired
    private JmsTemplate broker;

    private String received() {
        broker.setReceiveTimeout(JmsTemplate.RECEIVE_TIMEOUT_NO_WAIT);
        return (String) broker.receiveAndConvert(OrderSender.QUEUE);
    }

    @Test
    void aMessageIsSentWithItsRowOrNotAtAll() {
        orders.order(1);
        assertThatThrownBy(() -> orders.order(1)).isInstanceOf(DuplicateKeyException.class);

        assertThat(received()).isEqualTo("1");
        assertThat(received()).isNull();
        assertThat(database.queryForObject("SELECT count(*) FROM ordered", Integer.class))
                .isEqualTo(1);
    }

    @Test
    void aMessageWhoseWorkFailedComesAgainAndItsWorkIsDoneOnce() {
        broker.convertAndSend(OrderReceiver.QUEUE, "7"); // outside of transactions it is sent at once

        await().atMost(Duration.ofMinutes(1))
                .until(() -> database.queryForObject("SELECT count(*) FROM tried", Integer.class) == 1);
        assertThat(Attempts.made()).isEqualTo(2);
    }
}

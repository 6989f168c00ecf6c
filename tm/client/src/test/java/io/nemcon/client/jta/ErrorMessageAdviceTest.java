package io.nemcon.client.jta;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.fake.FakeBranch;
import jakarta.transaction.NotSupportedException;
import java.sql.SQLException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that error messages say what to do, and name the other thread if one has completed the transaction. */
class ErrorMessageAdviceTest {

    private final JtaFixture fixture = new JtaFixture();
    private final NemconTransactionManager manager = fixture.manager;

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void commitWithoutTransactionAdvisesSuspendAndResume() {
        assertThatThrownBy(manager::commit)
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("no transaction to commit")
                .hasMessageContaining("suspend() on the old thread and resume() on the new one");
    }

    @Test
    void errorNamesOtherThreadThatCompletedTransaction() throws Exception {
        manager.begin();
        NemconTransaction transaction = fixture.currentTransaction();
        FakeBranch orders = fixture.enlist("orders");
        Thread library = new Thread(() -> {
            try {
                transaction.commit();
            } catch (Exception unexpected) {
                throw new IllegalStateException(unexpected);
            }
        });
        library.setName("a library's");
        library.start();
        library.join();

        assertThatThrownBy(orders.context()::requireActive)
                .isInstanceOf(SQLException.class)
                .hasMessageContaining("it was ended by thread a library's");
        assertThatThrownBy(transaction::commit)
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("has already ended")
                .hasMessageContaining("end a transaction only once, where it was begun");
    }

    @Test
    void nestedBeginAndTimeoutErrorsSuggestRemedy() throws Exception {
        manager.setTransactionTimeout(1);
        manager.begin();
        NemconTransaction transaction = fixture.currentTransaction();
        assertThatThrownBy(manager::begin)
                .isInstanceOf(NotSupportedException.class)
                .hasMessageContaining("end it first, or suspend() it");
        Awaitility.await().until(transaction.global()::isCompleted);
        assertThatThrownBy(manager::commit)
                .hasMessageContaining("for more time call setTransactionTimeout before begin");
    }
}

package io.nemcon.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.services.testkit.OneLedger;
import jakarta.transaction.RollbackException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CalledServicesTest extends OneLedger {

    private static final URI STOCK = URI.create("http://stock/take");

    private static boolean isCarried(CalledServices called, String address) {
        return called.carriedTo(URI.create(address)) != null;
    }

    @ParameterizedTest
    @CsvSource({
        "http://stock/take, true",
        "https://STOCK:8443/take, true",
        "http://payment:8081/pay, true",
        "http://payment:8082/pay, false",
        "http://payment/pay, false",
        "https://tls/x, true",
        "http://tls/x, false",
        "http://order_service/x, true",
        "http://[::1]:80/x, true",
        "http://stock.elsewhere/take, false",
        "http://elsewhere/stock, false"
    })
    void onlyThoseThatAreNamedGetTheTransaction(String address, boolean carried) {
        CalledServices called =
                CalledServices.named(NEMCON, "Stock", "payment:8081", "tls:443", "order_service", "[::1]");
        assertThat(isCarried(called, address)).isEqualTo(carried);
        assertThat(isCarried(CalledServices.all(NEMCON), address)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://stock", "*", "*.internal", "", "stock/take", "stock:"})
    void whatCanNotBeANameIsRefused(String name) {
        assertThatThrownBy(() -> CalledServices.named(NEMCON, "payment", name))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("'" + name + "'")
                .hasMessageContaining("host:port");
    }

    @Test
    void withoutATransactionNothingIsCarried() throws Exception {
        NEMCON.userTransaction().rollback();
        assertThat(isCarried(CalledServices.all(NEMCON), "http://stock")).isFalse();
        assertThat(CalledServices.all(NEMCON).ofThisThread().carriedTo(STOCK)).isNull();
    }

    @Test
    void afterACallThatFailedItCanOnlyRollBack() throws Exception {
        CalledServices called = CalledServices.all(NEMCON);
        called.carriedTo(STOCK).failed("GET stock", new IOException("reset"));
        assertThatThrownBy(() -> called.carriedTo(STOCK))
                .as("a repeated call")
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("can only roll back");
        assertThat(rollsBack()).isTrue();
    }

    @Test
    void aServiceThatWasNotReachedHasDoneNothing() throws Exception {
        CalledServices.all(NEMCON).carriedTo(STOCK).failed("GET stock", new IOException(new ConnectException("no")));
        assertThat(rollsBack()).isFalse();
    }

    @Test
    void anotherThreadCarriesItToo() throws Exception {
        CalledServices.Sender sender = CalledServices.all(NEMCON).ofThisThread();
        CarriedTransaction carried =
                CompletableFuture.supplyAsync(() -> sender.carriedTo(STOCK)).get();
        assertThat(carried.context().gtrid()).hasToString(transactionId);
        assertThat(rollsBack()).isFalse();
    }

    @Test
    void anotherThreadThatIsLateIsToldSo() throws Exception {
        CalledServices.Sender sender = CalledServices.all(NEMCON).ofThisThread();
        NEMCON.userTransaction().commit();
        assertThatThrownBy(() -> CompletableFuture.supplyAsync(() -> sender.carriedTo(STOCK))
                        .get())
                .isInstanceOf(ExecutionException.class)
                .hasMessageContaining("the call of http://stock/take was made in a transaction that has already ended");
    }

    @Test
    void aCallThatIsRepeatedMayHaveDoneItsWorkBefore() throws Exception {
        CarriedTransaction carried = CalledServices.all(NEMCON).carriedTo(STOCK);
        carried.sent();
        carried.failed("GET stock", new ConnectException("the second attempt"));
        assertThat(rollsBack()).isTrue();
    }

    @Test
    void aCallThatHasNoAnswerYetDoesNotMissTheCommit() throws Exception {
        CarriedTransaction carried = CalledServices.all(NEMCON).carriedTo(STOCK);
        carried.awaitAnswer("GET stock");
        assertThatThrownBy(NEMCON.userTransaction()::commit)
                .isInstanceOf(RollbackException.class)
                .hasMessageContaining("GET stock has no answer yet");
    }
}

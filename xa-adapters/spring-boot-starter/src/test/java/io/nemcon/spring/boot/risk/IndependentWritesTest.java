package io.nemcon.spring.boot.risk;

import static io.nemcon.spring.boot.risk.OrdersApplication.items;
import static io.nemcon.spring.boot.risk.OrdersApplication.risks;
import static io.nemcon.spring.boot.risk.OrdersApplication.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.tuple;

import com.example.library.Locks;
import com.example.orders.Items;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskRefusedException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** A write beside a suspended transaction is a risk if the application has asked for it. */
class IndependentWritesTest {
    private static final String ITEMS = Items.class.getName() + ".";

    private static Arguments mistake(String method, Consumer<Items> write) {
        return Arguments.of(ITEMS + method, write);
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                mistake("audit", items -> items.audit(2)),
                mistake("saveWithoutTransaction", items -> items.saveWithoutTransaction(2)),
                mistake("saveInTemplate", items -> items.saveInTemplate(2)));
    }

    private static void writeAndRollBack(Items items, Consumer<Items> write) {
        assertThat(catchThrowable(() -> items.saveAndThen(1, () -> {
                    write.accept(items);
                    items.reject();
                })))
                .hasMessageContaining("sold out");
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void byDefaultTheWriteSurvivesTheRollbackAndIsListed(String method, Consumer<Items> write) {
        OrdersApplication.with().run(context -> {
            writeAndRollBack(items(context), write);

            assertThat(rows(context)).containsExactly(2);
            assertThat(risks(context))
                    .extracting(Risk::kind, Risk::subject, Risk::status)
                    .containsExactly(tuple(RiskKind.INDEPENDENT_WRITE, method, Risk.Status.OPEN));
        });
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aRefusedWriteRollsItsCallerBackEvenIfThatCatchesTheRefusal(String method, Consumer<Items> write) {
        OrdersApplication.with("nemcon.risks=refuse").run(context -> {
            Items items = items(context);

            Throwable failure = catchThrowable(
                    () -> items.saveAndThen(1, () -> assertThat(catchThrowable(() -> write.accept(items)))
                            .hasRootCauseInstanceOf(RiskRefusedException.class)));

            assertThat(failure).rootCause().hasMessageContaining("add 'independent-write:" + method + "'");
            assertThat(rows(context)).isEmpty();
        });
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    @ExtendWith(OutputCaptureExtension.class)
    void anAcceptedWriteSurvivesTheRollbackWithoutAWarning(String method, Consumer<Items> write, CapturedOutput log) {
        OrdersApplication.with("nemcon.risks=refuse", "nemcon.accepted-risks=independent-write:" + method)
                .run(context -> {
                    writeAndRollBack(items(context), write);

                    assertThat(rows(context)).containsExactly(2);
                    assertThat(risks(context)).extracting(Risk::status).containsExactly(Risk.Status.ACCEPTED);
                    assertThat(log.getAll()).contains("accepted risk").doesNotContain("WARN");
                });
    }

    @Test
    void readsAndWritesWithoutAWritingCallerAreNoRisk() {
        OrdersApplication.with("nemcon.risks=refuse").run(context -> {
            Items items = items(context);

            items.saveAndPublish(2);
            items.audit(3);
            items.readAndThen(() -> items.audit(4));
            items.saveAndThen(5, () -> {
                items.countSeparately();
                items.save(6);
            });

            assertThat(rows(context)).containsExactly(1, 2, 3, 4, 5, 6);
            assertThat(risks(context)).isEmpty();
        });
    }

    @Test
    void theWritesOfALibraryAreNoRisk() {
        OrdersApplication.with("nemcon.risks=refuse").run(context -> {
            Items items = items(context);
            Locks locks = context.getBean(Locks.class);

            items.saveAndThen(1, locks::lockByAnnotation);
            items.saveAndThen(2, locks::lockByTemplate);
            items.saveAndThen(3, items::lockWithoutTransaction);
            items.saveAndThen(4, locks.lockBehindInterface());

            assertThat(rows(context)).containsExactly(1, 2, 3, 4);
            assertThat(risks(context)).isEmpty();
        });
    }
}

package io.nemcon.spring.boot.risk;

import static io.nemcon.spring.boot.risk.OrdersApplication.items;
import static io.nemcon.spring.boot.risk.OrdersApplication.risks;
import static io.nemcon.spring.boot.risk.OrdersApplication.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.tuple;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.example.orders.Items;
import com.example.orders.Requests;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import jakarta.servlet.ServletException;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.dao.DataAccessException;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.web.context.WebApplicationContext;

/** Work that has committed in part is reported under each policy, and stops nothing. */
class PartialCommitsTest {

    /** Returns the status of the response. */
    static int send(WebApplicationContext context, String handler) throws Exception {
        items(context);
        return sendWithoutSetUp(context, handler);
    }

    static int sendWithoutSetUp(WebApplicationContext context, String handler) throws Exception {
        MockMvc server = MockMvcBuilders.webAppContextSetup(context)
                .addFilters(context.getBean("nemconFailedRequests", FilterRegistrationBean.class)
                        .getFilter())
                .build();
        try {
            int status = server.perform(post("/" + handler))
                    .andReturn()
                    .getResponse()
                    .getStatus();
            assertThat(status).isNotEqualTo(404);
            return status;
        } catch (ServletException | IOException unhandled) {
            return 500;
        }
    }

    @ParameterizedTest
    @CsvSource({
        "twoTransactions, refuse, 500, Items.saveOther has rolled back",
        "twoTransactions, warn, 500, has committed the transaction of com.example.orders.Items.save",
        "autoCommit, refuse, 500, has committed a write of com.example.orders.Items.insert",
        "handledByAdvice, refuse, 200, has thrown java.lang.UnsupportedOperationException",
        "errorStatus, refuse, 500, has answered with the status 500",
        "caughtRollback, refuse, 200, Items.reject has rolled back",
        "caughtWrite, refuse, 200, has failed with SQLSTATE 23513",
        "statusLeavesItem, refuse, 500, Items.reject has rolled back",
        "failedListener, refuse, 200, Items.onSaved has rolled back",
        "listenerFailsBeforeItsWrite, refuse, 200, after the commit has thrown java.lang.NumberFormatException"
    })
    void aRequestThatFailsAfterACommitIsReportedAndCanBeRepeated(
            String handler, String policy, int status, String detail) {
        OrdersApplication.with("nemcon.risks=" + policy).run(context -> {
            assertThat(send(context, handler)).isEqualTo(status);

            assertThat(risks(context))
                    .extracting(Risk::kind, Risk::subject, Risk::status)
                    .containsExactly(
                            tuple(RiskKind.PARTIAL_COMMIT, Requests.class.getName() + "." + handler, Risk.Status.OPEN));
            assertThat(risks(context).get(0).detail()).contains(detail);
            assertThat(send(context, handler)).isEqualTo(status);
            assertThat(rows(context)).startsWith(1, 1);
        });
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void aHandlerIsWarnedOfOnce(CapturedOutput log) {
        OrdersApplication.with("nemcon.risks=refuse").run(context -> {
            for (int i = 0; i < 3; i++) {
                send(context, "autoCommit");
            }

            assertThat(log.getAll().lines().filter(line -> line.contains("WARN")))
                    .singleElement()
                    .asString()
                    .contains(
                            "has committed a write",
                            "accept partial-commit:" + Items.class.getName() + ".insert",
                            "risks.md");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"statusIgnoresFailure", "onlyStarted"})
    void aStatusRowThatNoCatchBlockCorrectsIsReported(String handler) {
        OrdersApplication.with("nemcon.risks=refuse").run(context -> {
            send(context, handler);

            assertThat(risks(context))
                    .extracting(Risk::key, Risk::status)
                    .containsExactly(
                            tuple("partial-commit:" + Requests.class.getName() + "." + handler, Risk.Status.OPEN));
        });
    }

    @Test
    void aMethodThatIsMeantToCommitByItselfIsAcceptedForAllHandlersAndHidesNoOtherPart() {
        String accepted = "partial-commit:" + Items.class.getName() + ".startJob";
        OrdersApplication.with("nemcon.risks=refuse", "nemcon.accepted-risks=" + accepted)
                .run(context -> {
                    send(context, "onlyStarted");
                    send(context, "statusLeavesItem");

                    assertThat(risks(context))
                            .extracting(Risk::key, Risk::status)
                            .containsExactly(
                                    tuple(accepted, Risk.Status.ACCEPTED),
                                    tuple(
                                            "partial-commit:" + Requests.class.getName() + ".statusLeavesItem",
                                            Risk.Status.OPEN));
                });
    }

    @ParameterizedTest
    @CsvSource({
        "success, 2",
        "listenerWrites, 2",
        "oneTransaction, 0",
        "firstWriteFails, 0",
        "retryFirst, 1",
        "retrySecond, 2",
        "noRowChanged, 0",
        "noRollbackFor, 1",
        "failureIsRecorded, 1",
        "onlyAdviceWrites, 1",
        "clientLeaves, 1",
        "libraryWrites, 0",
        "statusInFinally, 0",
        "statusInCatch, 0",
        "firstPartIsUndone, 0",
        "acceptedAudit, 2"
    })
    void aCorrectRequestIsNotReported(String handler, int rows) {
        OrdersApplication.with(
                        "nemcon.risks=refuse",
                        "nemcon.accepted-risks=independent-write:" + Items.class.getName() + ".audit")
                .run(context -> {
                    send(context, handler);

                    assertThat(risks(context)).noneMatch(Risk::needsAttention);
                    assertThat(rows(context)).hasSize(rows);
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"warn", "refuse"})
    void aWriteThatFailsAfterTheCommitIsReportedWithoutARequest(String policy) {
        OrdersApplication.with("nemcon.risks=" + policy).run(context -> {
            Items items = items(context);

            items.saveAndPublish(-1);
            assertThat(catchThrowable(() -> items.saveWithCallback(-1))).isInstanceOf(DataAccessException.class);

            assertThat(risks(context))
                    .extracting(Risk::kind, Risk::subject, Risk::status)
                    .containsExactly(
                            tuple(RiskKind.PARTIAL_COMMIT, Items.class.getName() + ".saveAndPublish", Risk.Status.OPEN),
                            tuple(
                                    RiskKind.PARTIAL_COMMIT,
                                    Items.class.getName() + ".saveWithCallback",
                                    Risk.Status.OPEN));
        });
    }

    @Test
    void aListenerWhoseExceptionSpringOnlyLogsIsReportedWithoutARequest() {
        OrdersApplication.with("nemcon.risks=refuse").run(context -> {
            items(context).saveAndAfterwards(() -> {
                throw new AssertionError("the fee is unknown");
            });

            assertThat(risks(context))
                    .extracting(Risk::key)
                    .containsExactly("partial-commit:" + Items.class.getName() + ".saveAndAfterwards");
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aJdbcWriteInACallbackIsCommittedWhateverThePoolsDefaultIs(boolean autoCommit) {
        OrdersApplication.with("nemcon.risks=refuse", "spring.datasource.hikari.auto-commit=" + autoCommit)
                .run(context -> {
                    items(context).saveWithCallback(2);

                    assertThat(rows(context)).containsExactly(1, 2);
                    assertThat(risks(context)).isEmpty();
                });
    }
}

package io.nemcon.spring.boot.code;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.tuple;

import com.example.handlers.Sales;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskRefusedException;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** The catch blocks that let a part of a transaction commit. */
class SwallowedExceptionsTest {

    private static ApplicationContextRunner application(Class<?> bean, String policy) {
        return CodeRisksTest.applicationIn(Sales.class.getPackageName())
                .withBean(bean)
                .withBean(Sales.OtherBean.class)
                .withPropertyValues("nemcon.risks=" + policy);
    }

    @Test
    void eachMethodThatSwallowsAnExceptionAfterAPartOfItsWritesIsListed() {
        application(Sales.Wrong.class, "warn").withBean(Sales.OtherForms.class).run(context -> assertThat(
                        CodeRisksTest.risks(context))
                .allMatch(risk -> risk.kind() == RiskKind.SWALLOWED_EXCEPTION && risk.status() == Risk.Status.OPEN)
                .extracting(risk -> risk.subject().substring(risk.subject().lastIndexOf('.') + 1))
                .containsExactlyInAnyOrder(
                        "helpers",
                        "ownThrow",
                        "absentValue",
                        "throughInterface",
                        "loop",
                        "lambda",
                        "mapper",
                        "multiCatch",
                        "parseBetween",
                        "wrappedInside",
                        "resourcesAndMonitor",
                        "splitBySwitches",
                        "rethrowsSometimes",
                        "inHelper",
                        "jakarta",
                        "template"));
    }

    @Test
    void aTransactionThatIsCommittedByHandAfterAFailureIsListed() {
        application(Sales.ByHand.class, "warn").run(context -> assertThat(CodeRisksTest.risks(context))
                .extracting(Risk::key)
                .containsExactlyInAnyOrder(
                        "swallowed-exception:" + Sales.ByHand.class.getName() + ".commitsAfterCatch",
                        "swallowed-exception:" + Sales.ByHand.class.getName() + ".commitsInFinally"));
    }

    @Test
    void aRefusedHandlerStopsTheStartAndIsNamedWithItsLine() {
        application(Sales.OtherForms.class, "refuse").run(context -> assertThat(context)
                .getFailure()
                .rootCause()
                .isInstanceOf(RiskRefusedException.class)
                .hasMessageContaining("swallowed-exception:" + Sales.OtherForms.class.getName())
                .hasMessageContaining("setRollbackOnly()")
                .hasMessageMatching("(?s).*catches java.lang.Exception in line \\d+.*"));
    }

    @Test
    void handlersThatCannotLetAPartCommitAreNoRisk() {
        application(Sales.Correct.class, "warn")
                .run(context -> assertThat(CodeRisksTest.risks(context)).isEmpty());
    }

    @Test
    void aHandlerThatCannotBeAnalyzedIsNotCheckedAndStopsNothing() {
        application(Sales.Correct.class, "refuse")
                .withClassLoader(new FilteredClassLoader(NumberFormatException.class))
                .run(context -> assertThat(CodeRisksTest.risks(context))
                        .extracting(Risk::subject, Risk::status)
                        .containsExactly(
                                tuple(Sales.Correct.class.getName() + ".parseBefore", Risk.Status.NOT_CHECKED)));
    }

    @Test
    void callsBeyondTheLimitAreAnError() {
        assertThatIllegalStateException()
                .isThrownBy(() -> descend(new CallStack<>(), 0))
                .withMessageContaining(CallStack.DEPTH_MAX + " deep");
    }

    private static boolean descend(CallStack<Integer, Boolean> stack, int depth) {
        return stack.enter(depth, true, any -> descend(stack, depth + 1));
    }
}

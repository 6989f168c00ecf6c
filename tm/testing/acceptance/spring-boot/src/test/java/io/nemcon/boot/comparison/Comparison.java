package io.nemcon.boot.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Consumer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;

/** The same application twice, with {@code nemcon.enabled=false} and with Nemcon. */
record Comparison(ConfigurableApplicationContext without, ConfigurableApplicationContext with)
        implements AutoCloseable {

    /** What a scenario returned or the type of what it threw, and the sales that it left in the first database. */
    record Result(Object outcome, List<String> sales) {}

    interface Scenario {
        Object play(Run run);
    }

    /** One of the two applications, as a scenario uses it. */
    record Run(ConfigurableApplicationContext application) {

        JdbcTemplate jdbc() {
            return application.getBean(JdbcTemplate.class);
        }

        JdbcTemplate outside() {
            return Applications.outside(application, "first");
        }

        void sell(int id) {
            jdbc().update("insert into sale (id) values (?)", id);
        }

        TransactionTemplate transaction() {
            return new TransactionTemplate(application.getBean(PlatformTransactionManager.class));
        }

        /** Runs work in a transaction with this propagation, and returns "done". */
        String in(int propagation, Consumer<TransactionStatus> work) {
            TransactionTemplate transaction = transaction();
            transaction.setPropagationBehavior(propagation);
            transaction.executeWithoutResult(work);
            return "done";
        }
    }

    static Comparison of(Class<?> application, String... properties) {
        return new Comparison(
                Applications.start(application, false, properties), Applications.start(application, true, properties));
    }

    /** Checks that the scenario ends in the same way in both applications, and that this is the expected way. */
    void expect(Object outcome, List<String> sales, Scenario scenario) {
        Result expected = new Result(outcome, sales);
        assertThat(play(without, scenario)).as("without Nemcon").isEqualTo(expected);
        assertThat(play(with, scenario)).as("with Nemcon").isEqualTo(expected);
    }

    static Result play(ConfigurableApplicationContext application, Scenario scenario) {
        Run run = new Run(application);
        run.outside().execute("delete from sale");
        Object outcome;
        try {
            outcome = scenario.play(run);
        } catch (RuntimeException thrown) {
            outcome = thrown.getClass();
        }
        return new Result(outcome, Applications.sales(application, "first"));
    }

    @Override
    public void close() {
        without.close();
        with.close();
    }
}

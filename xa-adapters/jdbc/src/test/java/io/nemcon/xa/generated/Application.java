package io.nemcon.xa.generated;

import io.nemcon.fixtures.database.PlainSql;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Runs plans as an application that catches every error of its work, goes on, and relies on the commit's answer. */
final class Application {
    private final Deployment deployment;
    private final List<Exception> errors = new ArrayList<>();
    private int lastId;

    Application(Deployment deployment) {
        this.deployment = deployment;
    }

    Outcome run(Plan plan) throws Exception {
        errors.clear();
        Writes tested = new Writes(() -> ++lastId);
        Writes other = new Writes(() -> ++lastId);
        deployment.nemcon.userTransaction().begin();
        if (plan.otherFirst()) {
            useOtherDatabase(plan.ending(), other);
        }
        for (int done = 0; done < plan.steps().size(); done++) {
            maybeArmCut(plan, done);
            runStep(plan.steps().get(done), tested);
        }
        maybeArmCut(plan, plan.steps().size());
        if (!plan.otherFirst()) {
            useOtherDatabase(plan.ending(), other);
        }
        Answer answer = end(plan.ending());
        boolean lostConnection = deployment.cutter.disarm() || plan.hasAny(Step.KILL_SESSION);
        return new Outcome(plan, answer, tested, other, lostConnection, List.copyOf(errors));
    }

    private void maybeArmCut(Plan plan, int stepsDone) {
        plan.cut().filter(cut -> cut.afterSteps() == stepsDone).ifPresent(deployment.cutter::arm);
    }

    private void runStep(Step step, Writes writes) {
        try (Connection connection = deployment.testedSource.getConnection()) {
            new Work(connection, writes, deployment.setup.product(), deployment.tested, deployment.cutter).run(step);
        } catch (SQLException | IOException | RuntimeException e) {
            errors.add(e);
        }
    }

    private void useOtherDatabase(Plan.Ending ending, Writes writes) {
        try {
            if (ending == Plan.Ending.WITH_READER) {
                PlainSql.execute(deployment.otherSource, "select id from item where id = 0");
            } else if (ending != Plan.Ending.ALONE) {
                int id = writes.attempt();
                String duplicate = ending == Plan.Ending.VETOED ? ", (" + id + ")" : "";
                PlainSql.execute(deployment.otherSource, "insert into item values (" + id + ")" + duplicate);
                writes.confirmWritten(id);
            }
        } catch (SQLException e) {
            errors.add(e);
        }
    }

    private Answer end(Plan.Ending ending) {
        try {
            if (ending == Plan.Ending.ROLLBACK) {
                deployment.nemcon.userTransaction().rollback();
                return Answer.ROLLED_BACK;
            }
            deployment.nemcon.userTransaction().commit();
            return Answer.COMMITTED;
        } catch (Exception e) {
            errors.add(e);
            return Answer.of(e);
        }
    }
}

package io.nemcon.cli.doctor;

import io.nemcon.agent.internal.DriverObjects;
import io.nemcon.cli.context.FormattedTask;
import io.nemcon.cli.login.DatabaseLogin;
import io.nemcon.cli.task.CommandAnswer;
import io.nemcon.xa.diagnosis.Diagnosis;
import io.nemcon.xa.doctor.Doctor;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Mode;
import jakarta.jms.XAConnectionFactory;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code nemcon doctor}: checks whether a database or message broker can take part in transactions, and says how to fix
 * it if not.
 */
@Command(
        name = "doctor",
        description = {
            "Checks whether a database or message broker can take part in transactions, and says how to fix what"
                    + " prevents it.",
            "Reads its version, privileges and limits. Then tries the steps of a transaction with the real driver:"
                    + " prepares a branch without rows, ends its session, and commits it from another one; tries a"
                    + " failed and a read-only branch.",
            "Takes up to 5 s. Changes no data and leaves nothing prepared."
        },
        exitCodeList = {
            "0:the database can take part",
            "2:wrong usage",
            "3:the database does not answer",
            "5:the database can't take part yet; the output says what to fix and how"
        },
        footer = {
            "",
            "The password comes from --password-file, from the variable NEMCON_PASSWORD, or from a prompt"
                    + " (--password).",
            "",
            "Example:",
            "  nemcon doctor --url jdbc:postgresql://db1/orders --user app --password",
            "  nemcon doctor --class org.apache.activemq.artemis.jms.client.ActiveMQXAConnectionFactory"
                    + " --url tcp://broker:61616"
        })
public final class DoctorCommand extends FormattedTask {

    @Mixin
    private DatabaseLogin login = new DatabaseLogin();

    @Option(
            names = "--class",
            paramLabel = "CLASS",
            description =
                    "Class of the driver's XAConnectionFactory (of a message broker) or XADataSource, on the class path.")
    private @Nullable String driver;

    @Option(
            names = "--mode",
            paramLabel = "MODE",
            defaultValue = "two-phase",
            description =
                    "How the database takes part: two-phase, or undo with an undo log (default ${DEFAULT-VALUE}).")
    private String mode = "two-phase";

    @Override
    protected int run(PrintWriter out) throws IOException {
        Diagnosis diagnosis = examine();
        if (isJson()) {
            printJson(DiagnosisReport.json(diagnosis));
        } else {
            DiagnosisReport.table(diagnosis, out);
        }
        if (!diagnosis.facts().answered()) {
            return CommandAnswer.NO_ANSWER;
        }
        return diagnosis.fit() ? CommandAnswer.DONE : CommandAnswer.UNWELL;
    }

    private Diagnosis examine() {
        Duration timeout = Doctor.LIMIT.dividedBy(2);
        if (driver == null) {
            return Doctor.examine(login.settings(Mode.of(mode), timeout));
        }
        Optional<String> missing = DriverObjects.describeLoadFailure(driver);
        if (missing.isPresent()) {
            throw new IllegalArgumentException("--class: " + missing.get());
        }
        AdapterSettings settings = login.settingsOf(driver, timeout);
        return DriverObjects.isLoadableSubtypeOf(XAConnectionFactory.class, driver)
                ? new BrokerExamination(settings, driver).examine()
                : Doctor.examine(settings);
    }
}

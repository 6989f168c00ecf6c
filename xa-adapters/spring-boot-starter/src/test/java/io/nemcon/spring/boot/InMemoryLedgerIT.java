package io.nemcon.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.Nemcon;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.JvmLaunch;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class InMemoryLedgerIT {

    /** Has the class path of the tests, but no test framework runs it. */
    public static final class Program {
        private Program() {}

        public static void main(String[] arguments) {
            new ApplicationContextRunner()
                    .withConfiguration(AutoConfigurations.of(NemconAutoConfiguration.class))
                    .withPropertyValues("nemcon.in-memory=true")
                    .run(context -> context.getBean(Nemcon.class)
                            .risks()
                            .list()
                            .forEach(risk -> System.out.println(risk.status() + " " + risk.key())));
        }
    }

    @Test
    void aProgramThatOnlyHasSpringsTestLibraryIsNotTakenForATest(@TempDir Path folder) throws Exception {
        try (ChildProcess program = ChildProcess.start("program", folder, JvmLaunch.SMALL, Program.class)) {
            assertThat(program.awaitSuccess()).contains("NOT_CHECKED in-memory-ledger");
        }
    }
}

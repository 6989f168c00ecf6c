package io.nemcon.client.internal;

import io.nemcon.client.incident.Incidents.Resolution;
import io.nemcon.client.incident.Incidents.Restored;
import java.util.Locale;

/** Writes an operator's actions as the advice on an incident shows them: as commands, Java calls or requests. */
public interface OperatorCalls {

    OperatorCalls COMMAND_LINE = new CommandLine();
    OperatorCalls JAVA = new Java();

    String close(long incident);

    String resolve(String tx, Resolution decision);

    String declareRestored(long incident, Restored restored);

    String removeResource(String resource);

    /** Only the command line has one step for this. */
    static String resume(long incident) {
        return "nemcon incident resume " + incident + CommandLine.REASON;
    }

    /** Whether the advice may also name commands that show the ledger. */
    default boolean hasCommandLine() {
        return false;
    }

    /** The commands for a group. */
    final class CommandLine implements OperatorCalls {

        private static final String REASON = " --reason \"...\"";

        private CommandLine() {}

        @Override
        public String close(long incident) {
            return "nemcon incident close " + incident + REASON;
        }

        @Override
        public String resolve(String tx, Resolution decision) {
            return "nemcon tx resolve " + tx + " " + decision.name().toLowerCase(Locale.ROOT) + REASON;
        }

        @Override
        public String declareRestored(long incident, Restored restored) {
            return "nemcon incident restored " + incident
                    + (restored == Restored.ONLY_THIS_DATABASE ? " --only-this-database" : " --several-databases")
                    + REASON;
        }

        @Override
        public String removeResource(String resource) {
            return "nemcon resource remove " + resource + REASON;
        }

        @Override
        public boolean hasCommandLine() {
            return true;
        }
    }

    /** The calls for an embedded ledger. */
    final class Java implements OperatorCalls {

        private static final String REASON = ", OperatorRequest.because(\"...\"))";

        private Java() {}

        @Override
        public String close(long incident) {
            return "nemcon.incidents().close(" + incident + "L" + REASON;
        }

        @Override
        public String resolve(String tx, Resolution decision) {
            return "nemcon.incidents().resolve(\"" + tx + "\", Resolution." + decision + REASON;
        }

        @Override
        public String declareRestored(long incident, Restored restored) {
            return "nemcon.incidents().declareRestored(" + incident + "L, Restored." + restored + REASON;
        }

        @Override
        public String removeResource(String resource) {
            return "nemcon.incidents().removeResource(\"" + resource + "\", false" + REASON;
        }
    }
}

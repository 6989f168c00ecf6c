package io.nemcon.cli;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.core.joran.spi.JoranException;
import ch.qos.logback.core.spi.ContextAwareBase;
import java.net.URL;
import java.util.Objects;

/**
 * Configures Logback for the command line by {@code log.xml} beside this class: the log goes to the file that {@code
 * -Dnemcon.log.file} names, or to standard error. Logback finds this class by itself. A configuration named by {@code
 * -Dlogback.configurationFile} takes precedence.
 */
public final class LogSetup extends ContextAwareBase implements Configurator {

    private static final String FILE = "nemcon.log.file";

    @Override
    public ExecutionStatus configure(LoggerContext context) {
        if (System.getProperty("logback.configurationFile") != null) {
            return ExecutionStatus.INVOKE_NEXT_IF_ANY;
        }
        context.putProperty("nemcon.log.place", System.getProperty(FILE, "").isBlank() ? "stderr" : "file");
        JoranConfigurator configurator = new JoranConfigurator();
        configurator.setContext(context);
        URL file = Objects.requireNonNull(LogSetup.class.getResource("log.xml"));
        try {
            configurator.doConfigure(file);
            return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
        } catch (JoranException unreadable) {
            addError("logging is not configured, because " + file + " can't be read", unreadable);
            return ExecutionStatus.INVOKE_NEXT_IF_ANY;
        }
    }
}

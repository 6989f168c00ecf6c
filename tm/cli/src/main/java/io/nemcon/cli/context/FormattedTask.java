package io.nemcon.cli.context;

import io.nemcon.cli.task.CommandAnswer;
import io.nemcon.cli.task.CommandTask;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Base of the commands that print text or JSON, and have no {@link GroupFlags} to choose between them. */
public abstract class FormattedTask extends CommandTask {
    @Option(names = "--output", description = "Output format: ${COMPLETION-CANDIDATES} (NEMCON_OUTPUT; default table).")
    private CommandAnswer.@Nullable Output output;

    private boolean inJson;

    @Override
    protected final void prepare() {
        inJson = UserSettings.isJson(output, spec());
    }

    protected final boolean isJson() {
        return inJson;
    }
}

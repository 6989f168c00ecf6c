package io.nemcon.cli.context;

import io.nemcon.cli.task.CommandAnswer;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Finds what a user has set for all commands: in a variable, or else in a context. Options go before both.
 *
 * <p>A context that an option names goes before the variables. Otherwise {@code --context prod} could end up at the
 * test group that a variable still names.
 */
public final class UserSettings {

    /** A root command whose subcommands heed a user's settings. With any other root they heed options alone. */
    public interface Heeded {
        UserSettings userSettings();
    }

    static final String CONTEXT = "NEMCON_CONTEXT";

    private static final UserSettings NONE = new UserSettings(Map.of(), null);

    private final Map<String, String> environment;
    private final @Nullable ContextFile file;

    UserSettings(Map<String, String> environment, @Nullable ContextFile file) {
        this.environment = environment;
        this.file = file;
    }

    /** Returns the settings of the user who runs this process. */
    public static UserSettings ofProcess() {
        return of(System.getenv());
    }

    /** Returns the settings of a user who has these environment variables. */
    public static UserSettings of(Map<String, String> environment) {
        return new UserSettings(environment, ContextFile.ofUser(environment));
    }

    public static UserSettings none() {
        return NONE;
    }

    static UserSettings heededBy(@Nullable CommandSpec command) {
        return command != null && command.root().userObject() instanceof Heeded root ? root.userSettings() : NONE;
    }

    /**
     * Whether a command prints JSON.
     *
     * @param option the value of its option {@code --output}; null if it was not given
     * @throws IllegalArgumentException if a variable or a context has another value than an option may have
     */
    public static boolean isJson(CommandAnswer.@Nullable Output option, CommandSpec command) {
        if (option != null) {
            return option == CommandAnswer.Output.json;
        }
        UserSettings user = heededBy(command);
        UserValue set = user.find(GroupKey.OUTPUT, user.isCurrentThere() ? null : Contexts.NONE);
        return set != null && set.output() == CommandAnswer.Output.json;
    }

    /** Whether the context in use exists. Commands that ask no group do without it. */
    private boolean isCurrentThere() {
        return file != null && file.read().all().containsKey(current());
    }

    /** Returns the file of contexts. */
    ContextFile file() {
        if (file == null) {
            throw new IllegalArgumentException("contexts are not available when the command is run this way");
        }
        return file;
    }

    /** Returns the name of the context that is used where no option names one; empty if there is none. */
    String current() {
        String named = environment.getOrDefault(CONTEXT, "");
        return file == null ? "" : named.isEmpty() ? file.read().current() : named;
    }

    /**
     * Returns a setting; null if it is set nowhere.
     *
     * @param context value of the option {@code --context}; null if it was not given
     * @throws IllegalArgumentException if that context, or another one that is to be used, does not exist
     */
    @Nullable
    UserValue find(GroupKey key, @Nullable String context) {
        UserValue variable = inEnvironment(key);
        if (context == null) {
            return variable != null ? variable : inContext(key, current());
        }
        UserValue chosen = inContext(key, context);
        return chosen != null || key.isOfGroup() ? chosen : variable;
    }

    private @Nullable UserValue inEnvironment(GroupKey key) {
        String text = environment.getOrDefault(key.variable(), "").strip();
        return text.isEmpty() ? null : new UserValue(key, text, key.variable(), Path.of(""));
    }

    private @Nullable UserValue inContext(GroupKey key, String name) {
        if (name.isEmpty() || name.equals(Contexts.NONE)) {
            return null;
        }
        Contexts contexts = file().read();
        if (!contexts.all().containsKey(name)) {
            throw new IllegalArgumentException("there is no context '" + name + "' in " + file().path()
                    + (contexts.all().isEmpty()
                            ? ""
                            : "; the existing ones are "
                                    + String.join(", ", contexts.all().keySet()))
                    + "; 'nemcon context set' creates one, and '--context " + Contexts.NONE + "' runs the command"
                    + " without one");
        }
        String text = contexts.of(name).getOrDefault(key, "");
        return text.isEmpty() ? null : file().value(name, key, text);
    }
}

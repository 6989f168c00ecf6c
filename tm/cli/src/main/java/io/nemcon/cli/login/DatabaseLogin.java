package io.nemcon.cli.login;

import io.nemcon.agent.ResourceAddress;
import io.nemcon.cli.task.CommandAnswer;
import io.nemcon.core.id.ResourceName;
import io.nemcon.wire.config.TextFile;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Mode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Options that name a database and the user to connect as. No option holds the password itself: it is read from a file
 * or an environment variable, or asked for.
 */
public final class DatabaseLogin {

    private static final String PASSWORD_VARIABLE = "NEMCON_PASSWORD";

    private static final String UNNAMED = "database";

    @Option(names = "--url", paramLabel = "JDBC-URL", description = "JDBC URL of the database.")
    private @Nullable String url;

    @Option(names = "--user", paramLabel = "NAME", description = "Database user.")
    private @Nullable String user;

    @ArgGroup
    private @Nullable Secret secret;

    @Option(
            names = "--resource",
            paramLabel = "NAME",
            description = "Resource name of the database (default " + UNNAMED + ").")
    private @Nullable String resource;

    @Option(
            names = "--property",
            paramLabel = "KEY=VALUE",
            description = "Property for the JDBC driver; may be repeated.")
    private Map<String, String> properties = Map.of();

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec command;

    /** Whether the user was warned that others can read the password. */
    private boolean told;

    /** The source of the password. */
    static final class Secret {
        @Option(
                names = "--password-file",
                paramLabel = "FILE",
                description = "File with the password on its first line.")
        private @Nullable Path file;

        @Option(names = "--password", interactive = true, description = "Prompt for the password.")
        private char @Nullable [] typed;
    }

    /** Whether {@code --url} was given. */
    public boolean isNamed() {
        return url != null;
    }

    /** Returns the resource name; null if {@code --resource} was not given. */
    public @Nullable String resource() {
        return resource;
    }

    /**
     * Returns the options as settings for a database adapter. Warns if others can read the password's file.
     *
     * @param timeout timeout for an answer, and in total for looking into something ambiguous
     * @throws IllegalArgumentException if an option is missing or can't be used; the message is for the user
     */
    public AdapterSettings settings(Mode mode, Duration timeout) {
        String database = url;
        if (database == null) {
            throw new IllegalArgumentException("Missing required option: '--url=JDBC-URL'");
        }
        Map<String, String> all = new HashMap<>(properties);
        if (mode != Mode.TWO_PHASE) {
            all.put(Mode.PROPERTY, mode.label());
        }
        return new AdapterSettings(
                new ResourceName(resource == null ? UNNAMED : resource),
                database,
                user,
                password(),
                all,
                timeout,
                timeout,
                false);
    }

    /**
     * Returns the options as settings of a driver that is given by its class, and may need no URL.
     *
     * @throws IllegalArgumentException if an option can't be used; the message is for the user
     */
    public AdapterSettings settingsOf(String driverClass, Duration timeout) {
        Map<String, String> all = new HashMap<>(properties);
        all.put(ResourceAddress.DRIVER_CLASS, driverClass);
        return new AdapterSettings(
                new ResourceName(resource == null ? UNNAMED : resource),
                url == null ? "" : url,
                user,
                password(),
                all,
                timeout,
                timeout,
                false);
    }

    private @Nullable String password() {
        if (secret != null && secret.typed != null) {
            return new String(secret.typed);
        }
        if (secret != null && secret.file != null) {
            try {
                String open = SecretFiles.openTo(secret.file);
                if (!open.isEmpty() && !told) {
                    told = true;
                    CommandAnswer.say(command, open);
                }
                return TextFile.secret(secret.file);
            } catch (IOException unreadable) {
                throw new IllegalArgumentException(
                        "--password-file " + secret.file + " can't be read: " + unreadable.getMessage(), unreadable);
            }
        }
        return System.getenv(PASSWORD_VARIABLE);
    }
}

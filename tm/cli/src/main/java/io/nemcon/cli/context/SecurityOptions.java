package io.nemcon.cli.context;

import io.nemcon.cli.login.SecretFiles;
import io.nemcon.cli.task.CommandAnswer;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireSecurity;
import io.nemcon.wire.config.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Options for the shared secret and TLS, the same for every command that connects to nodes. Where one is not given, a
 * variable or a context says it. To be mixed into a command itself, and not into another mixin.
 */
public class SecurityOptions {

    private static final Path WORKING_FOLDER = Path.of("");

    @Option(
            names = "--context",
            paramLabel = "NAME",
            description =
                    "Context to use, or 'none' (NEMCON_CONTEXT; default: the one chosen with 'nemcon context use').")
    private @Nullable String context;

    @Option(
            names = "--secret-file",
            paramLabel = "FILE",
            description =
                    "File with your credential's secret, or else the group's, on its first line (NEMCON_SECRET_FILE).")
    private @Nullable Path secretFile;

    @Option(
            names = "--trust",
            paramLabel = "PEM",
            description = "CA certificates that verify the nodes' certificates; turns TLS on (NEMCON_TRUST).")
    private @Nullable Path trust;

    @Option(
            names = "--certificate",
            paramLabel = "PEM",
            description = "Client certificate chain, if the nodes require one (NEMCON_CERTIFICATE).")
    private @Nullable Path certificate;

    @Option(
            names = "--private-key",
            paramLabel = "PEM",
            description = "Private key of --certificate (NEMCON_PRIVATE_KEY).")
    private @Nullable Path privateKey;

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec command;

    /** Files that the user was warned about. */
    private final Set<Path> told = new HashSet<>();

    /**
     * Returns the security settings. Warns if others can read a secret.
     *
     * @throws IllegalArgumentException if a file can't be read, or the files don't fit together
     */
    public final WireSecurity security() {
        Path secret = file(GroupKey.SECRET_FILE, secretFile);
        return new WireSecurity(
                file(GroupKey.CERTIFICATE, certificate),
                file(GroupKey.PRIVATE_KEY, privateKey),
                file(GroupKey.TRUST, trust),
                false,
                secret == null ? null : read(secret));
    }

    /**
     * Returns the group's nodes from the first place that has them; null if none has.
     *
     * @param option value of the command's own option {@code --nodes}; null if it was not given
     * @throws IllegalArgumentException if an address can't be used
     */
    public final @Nullable List<WireEndpoint> nodes(@Nullable String option) {
        UserValue value = find(GroupKey.NODES, option);
        return value == null ? null : value.endpoints();
    }

    /** Whether the option {@code --context} was given. */
    public final boolean namesContext() {
        return context != null;
    }

    /** Returns these options as one types them for another command, whatever they were taken from. */
    public final List<String> typed() {
        List<String> typed = new ArrayList<>();
        add(typed, GroupKey.SECRET_FILE, secretFile);
        add(typed, GroupKey.TRUST, trust);
        add(typed, GroupKey.CERTIFICATE, certificate);
        add(typed, GroupKey.PRIVATE_KEY, privateKey);
        return typed;
    }

    private void add(List<String> typed, GroupKey key, @Nullable Path option) {
        Path file = file(key, option);
        if (file != null) {
            typed.addAll(List.of(key.option(), file.toString()));
        }
    }

    /** Returns the file with the group's shared secret; null if there is none. */
    public final @Nullable Path secretFile() {
        return file(GroupKey.SECRET_FILE, secretFile);
    }

    private String read(Path secret) {
        try {
            return TextFile.secret(secret);
        } catch (IOException unreadable) {
            throw new IllegalArgumentException(
                    Objects.requireNonNull(find(GroupKey.SECRET_FILE, secretFile))
                                    .source() + " " + secret + " can't be read: " + unreadable.getMessage(),
                    unreadable);
        }
    }

    private @Nullable Path file(GroupKey key, @Nullable Path option) {
        UserValue value = find(key, option);
        if (value == null || value.text().isEmpty()) {
            return null; // an empty option says that there is to be none
        }
        Path file = value.path();
        String open = key.isSecret() ? SecretFiles.openTo(file) : "";
        if (!open.isEmpty() && told.add(file)) {
            CommandAnswer.say(command().commandLine().getCommandSpec(), open);
        }
        return file;
    }

    /** Returns a setting from the first place that has it; null if none has. */
    final @Nullable UserValue find(GroupKey key, @Nullable Object option) {
        return option == null
                ? UserSettings.heededBy(command).find(key, context)
                : new UserValue(key, option.toString(), key.option(), WORKING_FOLDER);
    }

    private CommandSpec command() {
        return Objects.requireNonNull(command);
    }
}

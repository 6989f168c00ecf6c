package io.nemcon.cli.context;

import io.nemcon.cli.login.SecretFiles;
import io.nemcon.cli.task.CommandAnswer;
import io.nemcon.wire.WireSecurity;
import io.nemcon.wire.config.TextFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code nemcon context set}. */
@Command(
        name = "set",
        description = {
            "Creates a context, or changes its settings. The first context becomes the current one.",
            "An empty value removes a setting, as in --timeout \"\"."
        },
        exitCodeList = {
            "0:done",
            "1:the contexts file can't be written",
            "2:wrong usage: a value can't be used, or others can read a secret"
        })
final class ContextSetCommand extends ContextTask {

    private static final Path WORKING_FOLDER = Path.of("");

    @Parameters(paramLabel = "NAME", description = "The context: letters, digits, - and _.")
    private String name = "";

    @Option(names = "--nodes", paramLabel = "NODES", description = "Nodes of the group, as host:port,host:port.")
    private @Nullable String nodes;

    @Option(
            names = "--trust",
            paramLabel = "PEM",
            description = "CA certificates that verify the nodes' certificates; turns TLS on.")
    private @Nullable Path trust;

    @Option(
            names = "--secret-file",
            paramLabel = "FILE",
            description = "File with your credential's secret, or else the group's, on its first line.")
    private @Nullable Path secretFile;

    @Option(names = "--certificate", paramLabel = "PEM", description = "Client certificate chain.")
    private @Nullable Path certificate;

    @Option(names = "--private-key", paramLabel = "PEM", description = "Private key of --certificate.")
    private @Nullable Path privateKey;

    @Option(names = "--timeout", paramLabel = "TIME", description = "How long commands wait for an answer.")
    private @Nullable String timeout;

    @Option(names = "--output", paramLabel = "FORMAT", description = "Output format of commands: table, json.")
    private @Nullable String output;

    @Override
    int run(UserSettings user, PrintWriter out) throws IOException {
        ContextFile.checked(name);
        Map<GroupKey, String> changes = changes();
        if (changes.isEmpty()) {
            throw new IllegalArgumentException("give at least one setting, such as --nodes tm1:7650,tm2:7650,tm3:7650");
        }
        Contexts before = user.file().read();
        Map<GroupKey, UserValue> after = new EnumMap<>(GroupKey.class);
        before.of(name).forEach((key, text) -> after.put(key, user.file().value(name, key, text)));
        changes.forEach((key, text) -> after.put(key, value(key, text)));
        check(after.values());
        user.file().set(name, changes);
        if (before.all().isEmpty() && user.file().read().all().containsKey(name)) {
            user.file().use(name);
            say("commands use context " + name + " from now on");
        }
        return CommandAnswer.DONE;
    }

    private Map<GroupKey, String> changes() {
        Map<GroupKey, String> changes = new EnumMap<>(GroupKey.class);
        put(changes, GroupKey.NODES, nodes);
        put(changes, GroupKey.TRUST, trust);
        put(changes, GroupKey.SECRET_FILE, secretFile);
        put(changes, GroupKey.CERTIFICATE, certificate);
        put(changes, GroupKey.PRIVATE_KEY, privateKey);
        put(changes, GroupKey.TIMEOUT, timeout);
        put(changes, GroupKey.OUTPUT, output);
        return changes;
    }

    /** Adds a value as it is stored: with the whole path of a file, which then counts from every folder. */
    private static void put(Map<GroupKey, String> changes, GroupKey key, @Nullable Object given) {
        if (given == null) {
            return;
        }
        String text = given.toString().strip();
        if (text.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException(
                    key.option() + " must not contain line breaks or other control" + " characters");
        }
        changes.put(
                key,
                text.isEmpty() || !key.isFile()
                        ? text
                        : value(key, text).path().toAbsolutePath().normalize().toString());
    }

    private static UserValue value(GroupKey key, String text) {
        return new UserValue(key, text, key.option(), WORKING_FOLDER);
    }

    /** Refuses what a command could not use later. */
    private static void check(Collection<UserValue> settings) throws IOException {
        Map<GroupKey, Path> files = new EnumMap<>(GroupKey.class);
        for (UserValue value : settings) {
            if (value.text().isEmpty()) {
                continue;
            }
            switch (value.key()) {
                case NODES -> value.endpoints();
                case TIMEOUT -> value.duration();
                case OUTPUT -> value.output();
                default -> files.put(value.key(), checkedFile(value));
            }
        }
        Path secret = files.get(GroupKey.SECRET_FILE);
        new WireSecurity(
                files.get(GroupKey.CERTIFICATE),
                files.get(GroupKey.PRIVATE_KEY),
                files.get(GroupKey.TRUST),
                false,
                secret == null ? null : TextFile.secret(secret));
    }

    private static Path checkedFile(UserValue value) {
        Path file = value.path();
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            throw value.refused(new IllegalArgumentException("there is no such file, or it can't be read"));
        }
        String open = value.key().isSecret() ? SecretFiles.openTo(file) : "";
        if (!open.isEmpty()) {
            throw new IllegalArgumentException(open);
        }
        return file;
    }
}

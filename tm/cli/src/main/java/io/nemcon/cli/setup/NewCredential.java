package io.nemcon.cli.setup;

import io.nemcon.wire.access.AccessRole;
import io.nemcon.wire.access.Credential;
import io.nemcon.wire.config.ConfigException;
import io.nemcon.wire.credentials.CredentialsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** A credential with a new secret: its lines in the nodes' credentials file, and its client's folder. Immutable. */
final class NewCredential {

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.@-]{0,63}");

    private final Setup setup;
    private final String name;
    private final AccessRole role;
    private final Map<String, String> limits;
    private final String secret = Secrets.next();

    /** @throws IllegalArgumentException if a node would refuse it */
    NewCredential(Setup setup, String name, AccessRole role, Map<String, String> limits) throws IOException {
        if (!NAME.matcher(name).matches() || name.equals(Credential.SHARED.name())) {
            throw new IllegalArgumentException("'" + name + "' can't be the name of a credential: use up to 64 letters,"
                    + " digits and . _ - @, and not '" + Credential.SHARED.name()
                    + "', which stands for the nodes' own secret");
        }
        if (setup.kubernetes()) {
            KubernetesObjects.secretName(name);
        }
        this.setup = setup;
        this.name = name;
        this.role = role;
        this.limits = limits;
        requireAccepted(lines("not-the-secret"));
    }

    /** Asks the parser of the nodes, so that there is one set of rules. */
    private static void requireAccepted(String lines) throws IOException {
        Path trial = Files.createTempFile("nemcon-credential-", ".properties");
        try {
            CredentialsFile.read(Files.writeString(trial, lines));
        } catch (ConfigException refused) {
            throw new IllegalArgumentException(
                    String.valueOf(refused.getMessage()).replace(trial + ": ", ""), refused);
        } finally {
            Files.delete(trial);
        }
    }

    /** Returns its lines for the credentials file, after an empty one. */
    String lines() {
        return lines(secret);
    }

    private String lines(String withSecret) {
        StringBuilder lines = new StringBuilder("\n")
                .append(Quoting.property(name + ".role", role.toString()))
                .append(Quoting.property(name + ".secret", withSecret));
        limits.forEach((field, names) -> lines.append(Quoting.property(name + "." + field, names)));
        return lines.toString();
    }

    Path folder() {
        return Path.of("clients", name);
    }

    Path secretFile() {
        return folder().resolve(name + ".secret");
    }

    Path trustFile() {
        return folder().resolve(NodeFolder.TRUST);
    }

    /** Adds the files for its client. */
    void create(FileChanges changes, String trust) throws IOException {
        boolean application = role == AccessRole.APPLICATION;
        Path settings = folder().resolve(application ? "application.properties" : "contexts.properties");
        changes.create(secretFile(), secret + "\n");
        changes.create(trustFile(), trust);
        changes.create(settings, application ? springProperties() : context());
        if (setup.kubernetes()) {
            KubernetesObjects.createForClient(changes, name, List.of(secretFile(), trustFile(), settings));
        }
    }

    private String springProperties() {
        String folder = setup.kubernetes() ? KubernetesObjects.MOUNT : "";
        return Quoting.property("nemcon.group", setup.addresses())
                + Quoting.property("nemcon.trust", folder + NodeFolder.TRUST)
                + Quoting.property("nemcon.secret-file", folder + name + ".secret");
    }

    /** Its paths are relative, so the folder can be used as {@code ~/.config/nemcon} on any machine. */
    private String context() {
        return Quoting.property("current", setup.name())
                + Quoting.property(setup.name() + ".nodes", setup.addresses())
                + Quoting.property(setup.name() + ".trust", NodeFolder.TRUST)
                + Quoting.property(setup.name() + ".secretFile", name + ".secret");
    }

    /** Returns the command that saves it as the context of the group's first operator. */
    String contextCommand(FileChanges changes) {
        return contextCommand(changes, setup.name());
    }

    private String contextCommand(FileChanges changes, String context) {
        return "nemcon context set " + context + " --nodes " + setup.addresses() + " --trust "
                + Quoting.shell(changes.resolve(trustFile())) + " --secret-file "
                + Quoting.shell(changes.resolve(secretFile()));
    }

    /** Returns the step that gives it to its client. */
    String step(FileChanges changes) {
        if (!setup.kubernetes() || KubernetesObjects.namespaceOf(setup) == null) {
            return usage(changes);
        }
        return usage(changes).stripTrailing() + "\n# For pods in another namespace, first create the Secret there:"
                + "\n# kubectl -n NAMESPACE apply -f "
                + Quoting.shell(changes.resolve(KubernetesObjects.fileOfClient(name)));
    }

    private String usage(FileChanges changes) {
        if (role == AccessRole.APPLICATION) {
            String files = setup.kubernetes()
                    ? "Mount the Secret " + KubernetesObjects.secretName(name) + " at " + KubernetesObjects.MOUNT
                            + " in the application's pods"
                    : "Copy the files in " + changes.resolve(folder()) + " to the application's working folder";
            return files + ", and add these Spring Boot properties:\n" + springProperties();
        }
        return setup.kubernetes()
                ? "The Secret " + KubernetesObjects.secretName(name) + " has the secret and a context. Mount it at"
                        + " ~/.config/nemcon in a pod that runs commands."
                : "Give the files in " + changes.resolve(folder()) + " to their user, who can save them as a context:\n"
                        + contextCommand(changes, ownContext());
    }

    /** Returns a name that differs from the first operator's context, which may be on the same machine. */
    private String ownContext() {
        return setup.name() + "-" + name.replaceAll("[.@]", "-");
    }

    /** Returns the steps for the other kind of client that has this role: a standalone agent, or Prometheus. */
    List<String> stepsForOtherClients() {
        String folder = setup.kubernetes() ? KubernetesObjects.MOUNT : "";
        if (role == AccessRole.APPLICATION) {
            return List.of("For a standalone agent, add these keys to its configuration instead:\n"
                    + Quoting.property("group.nodes", setup.addresses())
                    + Quoting.property("security.trust", folder + NodeFolder.TRUST)
                    + Quoting.property("security.secretFile", folder + name + ".secret"));
        }
        if (role == AccessRole.READER) {
            return List.of("Prometheus needs no context: its password_file is " + name + ".secret, and its ca_file "
                    + NodeFolder.TRUST + ". To scrape a standalone agent too, copy the lines " + name + ".* of "
                    + NodeFolder.CREDENTIALS + " into the file that the agent's http.credentialsFile names.");
        }
        return List.of();
    }

    /** Returns a warning if it allows more than is usually intended; otherwise an empty text. */
    String warning() {
        return role == AccessRole.APPLICATION && !limits.containsKey("resources")
                ? name + " may use and recover every database; before a second application uses the group, list its"
                        + " databases as " + name + ".resources in each node's " + NodeFolder.CREDENTIALS
                : "";
    }
}

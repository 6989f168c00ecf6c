package io.nemcon.cli.setup;

import io.nemcon.wire.access.AccessRole;
import io.nemcon.wire.credentials.CredentialsFile;
import io.nemcon.wire.credentials.CredentialsFile.Entry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code nemcon credential add}. */
@Command(
        name = "add",
        description = {
            "Adds a credential with a new secret to every node's folder, and writes a folder for its client.",
            "",
            "The previous credentials files are kept in the folder 'replaced'. Copy the new ones to the nodes, which"
                    + " need no restart."
        },
        footer = {
            "",
            "Examples:",
            "  nemcon credential add shop --role application --resources orders,stock",
            "  nemcon credential add prometheus --role reader"
        })
final class CredentialAddCommand extends SetupChange {

    /** The roles of clients. The names are the option's values. */
    enum Role {
        application,
        operator,
        reader
    }

    @Parameters(paramLabel = "NAME", description = "The credential: letters, digits and . _ - @.")
    private String name = "";

    @Option(names = "--role", required = true, paramLabel = "ROLE", description = "One of ${COMPLETION-CANDIDATES}.")
    private Role role = Role.reader;

    @Mixin
    private ApplicationLimits limits = new ApplicationLimits();

    @Override
    void change(Setup setup, FileChanges changes) throws IOException {
        AccessRole access = AccessRole.valueOf(role.name().toUpperCase(Locale.ROOT));
        NewCredential credential = new NewCredential(setup, name, access, limits.fields());
        requireRoomAmong(NodeCredentials.read(changes, setup));
        for (NodeFolder node : setup.nodeFolders()) {
            Path file = node.file(NodeFolder.CREDENTIALS);
            String before = changes.read(file);
            changes.replace(file, before + (before.endsWith("\n") ? "" : "\n") + credential.lines());
        }
        NodeFolder first = setup.nodeFolders().get(0);
        credential.create(changes, changes.read(first.file(NodeFolder.TRUST)));
        KubernetesObjects.maybeUpdateForNodes(changes, setup);
        Path previous = changes.write();
        List<String> steps = new ArrayList<>();
        steps.add(
                setup.kubernetes()
                        ? "Update the Secrets, and wait until every node logs 'reloaded the credentials':\n"
                                + kubectlApply(setup, changes)
                        : "Copy " + changes.resolve(first.file(NodeFolder.CREDENTIALS))
                                + " to every node. Each one logs 'reloaded the credentials'.");
        steps.add(credential.step(changes));
        steps.addAll(credential.stepsForOtherClients());
        report("Added the credential " + name + ". The previous files are in " + previous + ".", steps);
        warnIfAny(credential.warning());
    }

    private void requireRoomAmong(List<Entry> existing) throws IOException {
        if (existing.stream().anyMatch(entry -> entry.credential().name().equals(name))) {
            throw new IOException("the credential " + name + " exists already, and is not overwritten; choose another"
                    + " name, or rotate its secret as the manual's page on security describes");
        }
        if (existing.size() >= CredentialsFile.CREDENTIALS_MAX) {
            throw new IOException("there are " + existing.size() + " credentials, and limit credentialsMax is "
                    + CredentialsFile.CREDENTIALS_MAX + "; remove one that is no longer used");
        }
    }
}

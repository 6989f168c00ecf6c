package io.nemcon.cli.setup;

import io.nemcon.cli.context.NewContext;
import io.nemcon.core.text.Plurals;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.access.AccessRole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code nemcon init}: writes everything that a secured group and its first clients need. */
@Command(
        name = "init",
        description = {
            "Writes the certificates, configurations and credentials of a new group.",
            "",
            "The setup folder gets a certificate authority, a folder for each node, and a folder for an operator and"
                    + " an application. The operator's context is added to yours. The command overwrites nothing,"
                    + " starts nothing, and prints the next steps."
        },
        footer = {
            "",
            "Examples:",
            "  nemcon init --nodes tm1,tm2,tm3",
            "  nemcon init --kubernetes --namespace nemcon --application shop --resources orders,stock"
        })
public final class InitCommand extends SetupTask {

    private static final Set<Integer> GROUP_SIZES = Set.of(1, 3, 5);
    private static final String DATA_FOLDER = "/var/lib/nemcon";
    private static final String CREDENTIALS_HEAD =
            "# The named credentials. Keep this file the same on all nodes, which reload it when it changes.\n";

    @Option(
            names = "--nodes",
            paramLabel = "NODES",
            description = "1, 3 or 5 nodes as host or host:port, comma-separated. The default port is 7650.")
    private @Nullable String nodes;

    @Option(
            names = "--kubernetes",
            description = "In place of --nodes: writes Secrets for the nodes of deploy/kubernetes/nemcon.yaml.")
    private boolean kubernetes;

    @Option(
            names = "--namespace",
            paramLabel = "NAMESPACE",
            description = "With --kubernetes: the nodes' namespace. It becomes part of their addresses, so that"
                    + " applications in every namespace reach them. Without it, only those in the nodes' namespace do.")
    private @Nullable String namespace;

    @Option(names = "--name", paramLabel = "NAME", description = "Name of the group and the context. Default: nemcon.")
    private String name = "nemcon";

    @Option(
            names = "--data-folder",
            paramLabel = "FOLDER",
            description = "Folder for the log on each node's machine. A relative path starts at the folder of the"
                    + " node's configuration. Default: " + DATA_FOLDER + ".")
    private @Nullable String dataFolder;

    @Option(names = "--operator", paramLabel = "NAME", description = "The operator's credential. Default: operator.")
    private String operatorName = "operator";

    @Option(names = "--application", paramLabel = "NAME", description = "The application's credential. Default: app.")
    private String applicationName = "app";

    @Option(names = "--no-context", description = "Leaves your contexts as they are.")
    private boolean noContext;

    @Mixin
    private ApplicationLimits limits = new ApplicationLimits();

    @Mixin
    private ValidityOption validity = new ValidityOption();

    @Override
    void run(Path folder) throws IOException {
        Setup setup = kubernetes ? setupForKubernetes() : setupForMachines();
        int days = validity.days();
        if (operatorName.equalsIgnoreCase(applicationName)) {
            throw new IllegalArgumentException("--operator and --application need different names");
        }
        NewCredential operator = new NewCredential(setup, operatorName, AccessRole.OPERATOR, Map.of());
        NewCredential application = new NewCredential(setup, applicationName, AccessRole.APPLICATION, limits.fields());
        requireEmpty(folder);
        // The names of pods resolve only inside their cluster, so a context on this machine would reach nothing.
        NewContext context = noContext || kubernetes ? null : unusedContext();

        FileChanges changes = new FileChanges(folder);
        create(changes, setup, days, List.of(operator, application));
        changes.write();

        String done = "Wrote the setup folder " + folder + ". Keep it private, and keep a copy of it.\n"
                + "The nodes' certificates are valid for " + Plurals.count(days, "day")
                + "; 'nemcon certificate renew' renews them.";
        if (context != null) {
            done += "\nSaved the context " + name + " in " + save(context, setup, changes, operator) + ".";
        }
        report(
                done,
                kubernetes
                        ? stepsForKubernetes(setup, changes, operator, application)
                        : stepsForMachines(setup, changes, context == null ? operator : null, application));
        warnIfAny(application.warning());
        if (kubernetes && namespace == null) {
            warnIfAny("the nodes' addresses resolve only in their own namespace, and can't be changed once the group is"
                    + " founded; to serve other namespaces, delete " + folder + " and repeat the command with"
                    + " --namespace");
        }
    }

    private Setup setupForKubernetes() {
        if (nodes != null || dataFolder != null) {
            throw new IllegalArgumentException("with --kubernetes the manifest determines the nodes and their data"
                    + " folder: leave out --nodes and --data-folder");
        }
        return new Setup(name, KubernetesObjects.nodesIn(namespace), DATA_FOLDER, true);
    }

    private Setup setupForMachines() {
        if (namespace != null) {
            throw new IllegalArgumentException("--namespace needs --kubernetes");
        }
        if (nodes == null) {
            throw new IllegalArgumentException("name the nodes, as in --nodes tm1,tm2,tm3, or use --kubernetes");
        }
        List<WireEndpoint> addresses = NodeAddresses.list(nodes);
        if (!GROUP_SIZES.contains(addresses.size())) {
            throw new IllegalArgumentException("--nodes has " + addresses.size() + " nodes, but a group begins with 1,"
                    + " 3 or 5; 'nemcon certificate issue' writes the folder of a further one");
        }
        String data = dataFolder == null ? DATA_FOLDER : Quoting.requireOneLine("--data-folder", dataFolder);
        return new Setup(name, addresses, data, false);
    }

    private static void requireEmpty(Path folder) throws IOException {
        if (Files.isDirectory(folder)) {
            try (Stream<Path> entries = Files.list(folder)) {
                if (entries.findAny().isEmpty()) {
                    return;
                }
            }
        }
        if (Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException(folder.toAbsolutePath() + " exists already, and is not overwritten; for another group"
                    + " use --folder, and for this one 'nemcon certificate' or 'nemcon credential'");
        }
    }

    private NewContext unusedContext() throws IOException {
        NewContext context = new NewContext(spec(), name);
        if (context.exists()) {
            throw new IOException("the context " + name + " exists already, and is not overwritten; use another --name"
                    + " or --no-context, or run: nemcon context remove " + name);
        }
        return context;
    }

    private static void create(FileChanges changes, Setup setup, int days, List<NewCredential> clients)
            throws IOException {
        changes.create(Path.of(Setup.FILE), setup.text());
        changes.create(SetupChange.LOCK, "");
        changes.create(Path.of(".gitignore"), "*\n"); // keeps the secrets out of a repository around the folder
        Authority authority = Authority.generate(Keytool.ofThisRuntime(), setup);
        authority.create(changes);
        String trust = authority.own().certificatePem();
        StringBuilder credentials = new StringBuilder(CREDENTIALS_HEAD);
        for (NewCredential client : clients) {
            client.create(changes, trust);
            credentials.append(client.lines());
        }
        String secret = Secrets.next() + "\n";
        for (NodeFolder node : setup.nodeFolders()) {
            node.create(changes, authority.issue(node, days), trust, secret, credentials.toString());
        }
        if (setup.kubernetes()) {
            KubernetesObjects.createForNodes(changes, setup);
        } else {
            for (WireEndpoint node : setup.nodes()) {
                changes.create(NodeFolder.of(node).file(NodeFolder.CONFIGURATION), NodeConfiguration.of(setup, node));
            }
        }
    }

    private static Path save(NewContext context, Setup setup, FileChanges changes, NewCredential operator)
            throws IOException {
        try {
            return context.save(
                    setup.addresses(), changes.resolve(operator.trustFile()), changes.resolve(operator.secretFile()));
        } catch (IOException failed) {
            throw new IOException(
                    "the setup folder is complete, but the context was not saved (" + failed
                            + "); when that is fixed, run: " + operator.contextCommand(changes),
                    failed);
        }
    }

    /** @param withoutContext the operator, if no context was saved */
    private List<String> stepsForMachines(
            Setup setup, FileChanges changes, @Nullable NewCredential withoutContext, NewCredential application) {
        StringBuilder copy = new StringBuilder("Copy each node's folder to its machine, readable only by its user:");
        for (WireEndpoint node : setup.nodes()) {
            copy.append('\n').append(changes.resolve(NodeFolder.of(node).path()));
        }
        return List.of(
                copy.toString(),
                "In that folder, check the configuration and start the node:\nnemcon config check node.properties\n"
                        + "nemcon server --config node.properties",
                "When all nodes are running, found the group, and check it:\n"
                        + (withoutContext == null ? "" : withoutContext.contextCommand(changes) + "\n")
                        + "nemcon group found --context " + name + "\nnemcon status --context " + name,
                application.step(changes));
    }

    private static List<String> stepsForKubernetes(
            Setup setup, FileChanges changes, NewCredential operator, NewCredential application) {
        String kubectl = KubernetesObjects.kubectl(setup);
        return List.of(
                "Create the Secrets, and then the nodes, in the same namespace:\n" + kubectlApply(setup, changes) + "\n"
                        + kubectl + " apply -f deploy/kubernetes/nemcon.yaml",
                "When all pods are running, found the group, and check it. They are not ready before that:\n" + kubectl
                        + " exec nemcon-0 -- nemcon group found\n" + kubectl + " exec nemcon-0 -- nemcon status",
                application.step(changes),
                operator.step(changes));
    }
}

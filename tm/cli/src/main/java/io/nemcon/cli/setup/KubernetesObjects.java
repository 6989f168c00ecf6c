package io.nemcon.cli.setup;

import io.nemcon.wire.WireEndpoint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes the Secrets and the ConfigMap that {@code deploy/kubernetes/nemcon.yaml} and its clients use. */
final class KubernetesObjects {

    /** The name of the manifest's StatefulSet, Service, Secret and ConfigMap. */
    static final String NAME = "nemcon";

    static final Path FOLDER = Path.of("kubernetes");

    /** Where a pod mounts its Secret. */
    static final String MOUNT = "/etc/nemcon/";

    private static final List<String> PODS = List.of("nemcon-0", "nemcon-1", "nemcon-2");
    private static final Pattern NAMESPACE = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");
    private static final Pattern HOST_IN_NAMESPACE = Pattern.compile("[^.]+\\." + NAME + "\\.([^.]+)\\.svc");
    private static final Path NODES_SECRET = FOLDER.resolve("secret.yaml");
    private static final Pattern CLIENT_NAME = Pattern.compile("[a-z0-9]([a-z0-9-]*[a-z0-9])?");

    private KubernetesObjects() {}

    /**
     * Returns the addresses of the pods. Clients are sent to the leader's address, so it has to resolve for all of them.
     *
     * @param namespace null for addresses that resolve only in the nodes' own namespace, whichever that is
     * @throws IllegalArgumentException if Kubernetes would refuse the namespace
     */
    static List<WireEndpoint> nodesIn(@Nullable String namespace) {
        if (namespace != null && !NAMESPACE.matcher(namespace).matches()) {
            throw new IllegalArgumentException("'" + namespace + "' can't be the name of a Kubernetes namespace: use up"
                    + " to 63 lower-case letters and digits, with - between them");
        }
        return PODS.stream()
                .map(pod -> NodeAddresses.one(pod + "." + domain(namespace)))
                .toList();
    }

    private static String domain(@Nullable String namespace) {
        return namespace == null ? NAME : NAME + "." + namespace + ".svc";
    }

    /** Returns the namespace in the addresses of the nodes; null if they have none. */
    static @Nullable String namespaceOf(Setup setup) {
        Matcher host = HOST_IN_NAMESPACE.matcher(setup.nodes().get(0).host());
        return host.matches() ? host.group(1) : null;
    }

    /** Returns the names for the nodes' certificate. Clients in the nodes' namespace may use the short ones. */
    static List<String> hosts(Setup setup) {
        return Stream.concat(setup.nodes().stream(), nodesIn(null).stream())
                .map(WireEndpoint::host)
                .distinct()
                .toList();
    }

    /** Returns the beginning of a command for the nodes' namespace. */
    static String kubectl(Setup setup) {
        String namespace = namespaceOf(setup);
        return namespace == null ? "kubectl" : "kubectl -n " + namespace;
    }

    static Path fileOfClient(String credential) {
        return FOLDER.resolve("secret-" + credential + ".yaml");
    }

    static void createForNodes(FileChanges changes, Setup setup) throws IOException {
        changes.create(NODES_SECRET, secretOfNodes(changes, setup));
        changes.create(
                FOLDER.resolve("configmap.yaml"),
                head("ConfigMap", NAME, namespaceOf(setup))
                        + entry("SERVICE_DOMAIN", domain(namespaceOf(setup)))
                        + entry("NEMCON_GROUP_NAME", setup.name())
                        + entry("NEMCON_GROUP_FOUNDING", "manual")
                        + entry("NEMCON_SECURITY_CREDENTIALS_FILE", MOUNT + NodeFolder.CREDENTIALS));
    }

    /** Brings the nodes' Secret up to date with the files of their folder, if the setup is for Kubernetes. */
    static void maybeUpdateForNodes(FileChanges changes, Setup setup) throws IOException {
        if (setup.kubernetes()) {
            changes.replace(NODES_SECRET, secretOfNodes(changes, setup));
        }
    }

    private static String secretOfNodes(FileChanges changes, Setup setup) throws IOException {
        List<Path> files = Stream.of(
                        NodeFolder.CERTIFICATE,
                        NodeFolder.KEY,
                        NodeFolder.TRUST,
                        NodeFolder.SECRET,
                        NodeFolder.CREDENTIALS)
                .map(setup.nodeFolders().get(0)::file)
                .toList();
        return secret(changes, head("Secret", NAME, namespaceOf(setup)), files);
    }

    /** A client's Secret names no namespace, so that it can be applied wherever the client runs. */
    static void createForClient(FileChanges changes, String credential, List<Path> files) throws IOException {
        String name = secretName(credential);
        changes.create(fileOfClient(credential), secret(changes, head("Secret", name, null), files));
    }

    /** @throws IllegalArgumentException if Kubernetes would refuse the name */
    static String secretName(String credential) {
        if (!CLIENT_NAME.matcher(credential).matches()) {
            throw new IllegalArgumentException("'" + credential + "' can't be part of the name of a Kubernetes Secret:"
                    + " use lower-case letters and digits, with - between them");
        }
        return NAME + "-" + credential;
    }

    private static String secret(FileChanges changes, String head, List<Path> files) throws IOException {
        StringBuilder yaml = new StringBuilder(head);
        for (Path file : files) {
            byte[] content = changes.read(file).getBytes(StandardCharsets.UTF_8);
            yaml.append(entry(
                    String.valueOf(file.getFileName()), Base64.getEncoder().encodeToString(content)));
        }
        return yaml.toString();
    }

    private static String head(String kind, String name, @Nullable String namespace) {
        return "apiVersion: v1\nkind: " + kind + "\nmetadata:\n  name: " + name + "\n"
                + (namespace == null ? "" : entry("namespace", namespace)) + "data:\n";
    }

    /** The quotes keep a value such as {@code no} or {@code 1} a string. No value has a quote or a backslash. */
    private static String entry(String key, String value) {
        return "  " + key + ": \"" + value + "\"\n";
    }
}

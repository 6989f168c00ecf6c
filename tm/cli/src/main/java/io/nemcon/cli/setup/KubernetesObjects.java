package io.nemcon.cli.setup;

import io.nemcon.wire.WireEndpoint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Writes the Secrets and the ConfigMap that {@code deploy/kubernetes/nemcon.yaml} and its clients use. */
final class KubernetesObjects {

    /** The name of the manifest's StatefulSet, Service, Secret and ConfigMap. */
    static final String NAME = "nemcon";

    static final List<WireEndpoint> NODES = NodeAddresses.list("nemcon-0.nemcon,nemcon-1.nemcon,nemcon-2.nemcon");
    static final Path FOLDER = Path.of("kubernetes");

    /** Where a pod mounts its Secret. */
    static final String MOUNT = "/etc/nemcon/";

    private static final Path NODES_SECRET = FOLDER.resolve("secret.yaml");
    private static final Pattern CLIENT_NAME = Pattern.compile("[a-z0-9]([a-z0-9-]*[a-z0-9])?");

    private KubernetesObjects() {}

    static void createForNodes(FileChanges changes, Setup setup) throws IOException {
        changes.create(NODES_SECRET, secretOfNodes(changes, setup));
        changes.create(
                FOLDER.resolve("configmap.yaml"),
                head("ConfigMap", NAME)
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
        return secret(changes, NAME, files);
    }

    static void createForClient(FileChanges changes, String credential, List<Path> files) throws IOException {
        String name = secretName(credential);
        changes.create(FOLDER.resolve("secret-" + credential + ".yaml"), secret(changes, name, files));
    }

    /** @throws IllegalArgumentException if Kubernetes would refuse the name */
    static String secretName(String credential) {
        if (!CLIENT_NAME.matcher(credential).matches()) {
            throw new IllegalArgumentException("'" + credential + "' can't be part of the name of a Kubernetes Secret:"
                    + " use lower-case letters and digits, with - between them");
        }
        return NAME + "-" + credential;
    }

    private static String secret(FileChanges changes, String name, List<Path> files) throws IOException {
        StringBuilder yaml = new StringBuilder(head("Secret", name));
        for (Path file : files) {
            byte[] content = changes.read(file).getBytes(StandardCharsets.UTF_8);
            yaml.append(entry(
                    String.valueOf(file.getFileName()), Base64.getEncoder().encodeToString(content)));
        }
        return yaml.toString();
    }

    private static String head(String kind, String name) {
        return "apiVersion: v1\nkind: " + kind + "\nmetadata:\n  name: " + name + "\ndata:\n";
    }

    /** The quotes keep a value such as {@code no} or {@code 1} a string. No value has a quote or a backslash. */
    private static String entry(String key, String value) {
        return "  " + key + ": \"" + value + "\"\n";
    }
}

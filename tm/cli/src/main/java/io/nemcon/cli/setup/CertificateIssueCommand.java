package io.nemcon.cli.setup;

import io.nemcon.core.text.Plurals;
import io.nemcon.wire.WireEndpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code nemcon certificate issue}. */
@Command(
        name = "issue",
        description =
                "Writes the folder of a further node, with a certificate and a configuration that joins the group.",
        footer = {"", "Example:", "  nemcon certificate issue tm4"})
final class CertificateIssueCommand extends SetupChange {

    @Parameters(paramLabel = "NODE", description = "The new node as host or host:port. The default port is 7650.")
    private String address = "";

    @Mixin
    private ValidityOption validity = new ValidityOption();

    @Override
    void change(Setup setup, FileChanges changes) throws IOException {
        WireEndpoint node = NodeAddresses.one(address);
        int days = validity.days();
        if (setup.kubernetes()) {
            throw new IOException("this setup folder is for the three nodes of the Kubernetes manifest, which share one"
                    + " certificate; a pod that replaces one of them needs no new one");
        }
        if (setup.nodes().contains(node)) {
            throw new IOException(node + " has a folder already; for a new certificate run: nemcon certificate renew");
        }
        NodeCredentials.read(changes, setup);
        Authority authority = Authority.read(Keytool.ofThisRuntime(), changes);
        NodeFolder existing = setup.nodeFolders().get(0);
        existing.requireTrustIn(authority, changes);
        NodeFolder added = NodeFolder.of(node);
        added.create(
                changes,
                authority.issue(added, days),
                changes.read(existing.file(NodeFolder.TRUST)),
                changes.read(existing.file(NodeFolder.SECRET)),
                changes.read(existing.file(NodeFolder.CREDENTIALS)));
        changes.create(added.file(NodeFolder.CONFIGURATION), NodeConfiguration.of(setup, node));
        changes.replace(Path.of(Setup.FILE), setup.with(node).text());
        changes.write();
        report(
                "Wrote " + changes.resolve(added.path()) + ". Its certificate is valid for "
                        + Plurals.count(days, "day") + ".",
                List.of(
                        "Copy that folder to the node's machine, and start the node in it:\n"
                                + "nemcon server --config node.properties",
                        "Add the node to the group, and make it a voter:\nnemcon member add " + node + " --context "
                                + setup.name() + "\nnemcon member promote " + node + " --context " + setup.name()));
    }
}

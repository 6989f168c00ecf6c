package io.nemcon.cli.setup;

import io.nemcon.core.text.Plurals;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code nemcon certificate renew}. */
@Command(
        name = "renew",
        description = {
            "Gives every node's folder a new key and certificate, from the same authority.",
            "",
            "The previous files are kept in the folder 'replaced'. Copy the new ones to the nodes, which need no"
                    + " restart. Clients need no change."
        })
final class CertificateRenewCommand extends SetupChange {

    @Mixin
    private ValidityOption validity = new ValidityOption();

    @Override
    void change(Setup setup, FileChanges changes) throws IOException {
        int days = validity.days();
        Authority authority = Authority.read(Keytool.ofThisRuntime(), changes);
        StringBuilder copy = new StringBuilder("Copy " + NodeFolder.CERTIFICATE + " and " + NodeFolder.KEY
                + " from each node's folder to its machine. The nodes use them without a restart:");
        for (NodeFolder node : setup.nodeFolders()) {
            node.requireTrustIn(authority, changes);
            KeyAndCertificate renewed = authority.issue(node, days);
            changes.replace(node.file(NodeFolder.KEY), renewed.keyPem());
            changes.replace(node.file(NodeFolder.CERTIFICATE), renewed.certificatePem());
            copy.append('\n').append(changes.resolve(node.path()));
        }
        KubernetesObjects.maybeUpdateForNodes(changes, setup);
        Path previous = changes.write();
        report(
                "The new certificates are valid for " + Plurals.count(days, "day") + ". The previous files are in "
                        + previous + ".",
                List.of(
                        setup.kubernetes()
                                ? "Update the Secret. The nodes use it without a restart:\n"
                                        + kubectlApply(setup, changes)
                                : copy.toString()));
    }
}

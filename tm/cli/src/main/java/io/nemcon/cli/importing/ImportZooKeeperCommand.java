package io.nemcon.cli.importing;

import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.Operator;
import io.nemcon.cli.operator.AnyPerson;
import io.nemcon.cli.operator.GroupTask;
import io.nemcon.cli.operator.Text;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.text.Plurals;
import io.nemcon.protocols.zookeeper.ZooKeeperSource;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.config.TextFile;
import java.io.EOFException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code nemcon import zookeeper}: copies the persistent nodes of a ZooKeeper ensemble into the group's tree. */
@Command(
        name = "zookeeper",
        description = {
            "Copies the persistent nodes of a ZooKeeper ensemble, with their ACLs, versions, zxids and sequence counters.",
            "It warns of session timeouts and ephemeral nodes that do not fit the limits of the group.",
            "It changes nothing in ZooKeeper, and never overwrites a node in the group, so you can run it again. Stop"
                    + " the applications first. Containers and TTL nodes become persistent nodes."
        },
        exitCodeList = {
            "0:every persistent node is in the group, or would be",
            "1:some nodes are not, and the output lists them; or ZooKeeper could not be read",
            "2:wrong usage",
            "3:the group's leader did not take the nodes; run the command again"
        },
        footer = {"", "Example:", "  nemcon import zookeeper --from zk1:2181 --dry-run"})
final class ImportZooKeeperCommand extends GroupTask {

    @Option(
            names = "--from",
            paramLabel = "HOST:PORT",
            required = true,
            description = "A ZooKeeper server, without TLS.")
    private String from = "";

    @Option(
            names = "--login-file",
            paramLabel = "FILE",
            description = "File with a line user:password for each digest identity that the ACLs require.")
    private @Nullable Path loginFile;

    @Option(names = "--dry-run", description = "Only say what would be copied, and what could not be.")
    private boolean dryRun;

    @Mixin
    private AnyPerson person = new AnyPerson();

    public record Report(
            boolean dryRun,
            long copied,
            long ephemeral,
            long notCopied,
            List<String> warnings,
            List<TreeCopy.Problem> problems) {}

    @Override
    protected int run(GroupClient client, PrintWriter out)
            throws AskFailedException, IOException, InterruptedException {
        Operator operator = person.operator();
        if (from.contains(",") || from.contains("/")) {
            throw new IllegalArgumentException("--from takes one server as host:port, without a chroot, because the"
                    + " whole tree is imported; any server of the ensemble will do");
        }
        WireEndpoint server = WireEndpoint.parse(from);
        TreeCopy copy = new TreeCopy(client, dryRun, this::say);
        LimitComparison limits = LimitComparison.with(client);
        try (ZooKeeperSource source = ZooKeeperSource.connect(server, logins())) {
            limits.compareSessionTimeouts(server);
            copy.run(source, limits);
        } catch (IOException unreadable) {
            String why = unreadable instanceof EOFException
                    ? "it closed the connection; check that it is serving, and that this port has no TLS"
                    : unreadable.toString();
            noteStop(client, operator, copy);
            throw new AskFailedException(ExitCodes.FAILED, "ZooKeeper at " + server + " cannot be read: " + why);
        } catch (AskFailedException stopped) {
            noteStop(client, operator, copy);
            throw stopped;
        }
        String summary = (dryRun
                        ? Plurals.count(copy.copied(), "node") + " would be in the group, " + copy.problemCount()
                                + " could not be copied, "
                        : Plurals.count(copy.copied(), "node is", "nodes are") + " in the group, "
                                + Plurals.count(copy.problemCount(), "was", "were") + " not copied, ")
                + Plurals.count(copy.ephemeral(), "ephemeral node is", "ephemeral nodes are") + " left out";
        if (isJson()) {
            printJson(new Report(
                    dryRun, copy.copied(), copy.ephemeral(), copy.problemCount(), limits.warnings(), copy.problems()));
        } else {
            copy.problems().forEach(problem -> out.println(Text.clean(problem.path() + ": " + problem.why())));
            limits.warnings().forEach(warning -> out.println(Text.clean("warning: " + warning)));
            out.println(summary);
        }
        if (!dryRun) {
            note(client, operator, true, summary);
        }
        return copy.problemCount() == 0 ? ExitCodes.DONE : ExitCodes.FAILED;
    }

    private List<String> logins() {
        try {
            return loginFile == null ? List.of() : TextFile.secrets(loginFile);
        } catch (IOException unreadable) {
            throw new IllegalArgumentException("--login-file cannot be read: " + unreadable, unreadable);
        }
    }

    private void noteStop(GroupClient client, Operator operator, TreeCopy copy) throws InterruptedException {
        if (!dryRun && copy.copied() > 0) {
            note(client, operator, false, "stopped after " + Plurals.count(copy.copied(), "node"));
        }
    }

    private void note(GroupClient client, Operator operator, boolean complete, String summary)
            throws InterruptedException {
        OperatorCommand note = OperatorCommand.Note.of("import zookeeper", from, complete, summary);
        String why = client.note(operator, note);
        if (!why.isEmpty()) {
            say("the import was not recorded in the audit log: " + why);
        }
    }
}

package io.nemcon.cli.operator;

import io.nemcon.server.members.MemberRequest;
import picocli.CommandLine.Command;

/** {@code nemcon member add}. */
@Command(
        name = "add",
        description = {
            "Adds a node to the running group, as an observer: it replicates and serves reads, but does not vote.",
            "Start the node first, with an empty data.folder and group.join=true. 'nemcon member promote' makes it a"
                    + " voter."
        },
        exitCodeList = {
            "0:added, or it was a member already",
            "1:refused",
            "2:wrong usage",
            "3:no leader answered; nothing was changed",
            "4:the leader's answer was lost, so it may have been added; check with 'nemcon member list'"
        })
final class MemberAddCommand extends MemberChange {

    MemberAddCommand() {
        super(MemberRequest.Verb.ADD);
    }
}

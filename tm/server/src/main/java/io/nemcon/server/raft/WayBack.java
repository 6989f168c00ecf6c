package io.nemcon.server.raft;

/** Says how to repair a node whose files are damaged or gone. Each message about them ends with it. */
final class WayBack {

    private WayBack() {}

    static String of(RaftLogConfig config) {
        if (config.founding()
                && config.voters().size() == 1
                && config.observers().isEmpty()) {
            return "If it is still the only node of its group, move " + config.folder()
                    + " away, and create it again with --restore-from and its latest backup; the folder"
                    + " that was moved away may serve as the backup. If other voters have been added, that would"
                    + " create a second group: list them in group.nodes instead, start this node with an empty folder,"
                    + " and run 'nemcon member replace " + config.self() + "'";
        }
        return "The other nodes have all the data: give this node an empty folder and start it. If it is a voter, then"
                + " run 'nemcon member replace " + config.self() + "'";
    }
}

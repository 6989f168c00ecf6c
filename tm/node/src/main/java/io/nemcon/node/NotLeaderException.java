package io.nemcon.node;

/** Thrown when a request reached a node that does not lead, or not yet. It was not carried out. */
public final class NotLeaderException extends GroupException {

    private static final long serialVersionUID = 1L;

    private final String leader;

    /** @param leader {@code host:port} of the leader, as far as is known; otherwise empty */
    public NotLeaderException(String leader) {
        super(
                Knowledge.NOT_DONE,
                leader.isEmpty()
                        ? "this node is not the leader, and does not know the current leader"
                        : "this node is not the leader; the leader is " + leader);
        this.leader = leader;
    }

    public String leader() {
        return leader;
    }
}

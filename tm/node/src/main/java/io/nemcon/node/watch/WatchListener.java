package io.nemcon.node.watch;

/** Receives the events of a watch, one call after another. Must not block. */
public interface WatchListener {

    /**
     * Takes some changes. Returns false if it can't take them now: they are told later, and if too much has happened by
     * then, the whole state in place of the changes.
     */
    boolean told(WatchNews event);

    /**
     * Called when the watch has ended: the connection or the node is gone, or the node does not keep up with the log.
     * Watch again from the last point that was complete.
     *
     * @param refused whether watching again would be refused too
     */
    void lost(String why, boolean refused);
}

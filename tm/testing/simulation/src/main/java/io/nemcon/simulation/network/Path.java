package io.nemcon.simulation.network;

/** One direction between two processes, by name, in whichever lives they are. */
public record Path(String from, String to) {

    Path back() {
        return new Path(to, from);
    }

    @Override
    public String toString() {
        return from + "->" + to;
    }
}

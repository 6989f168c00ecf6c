package io.nemcon.harness.process;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Signals that Java can't send itself; sent by the command {@code kill}. Processes that are gone are ignored. */
public enum Signals {
    /** Ends a process as Ctrl-C does. */
    INT,
    /** Asks a process to end. */
    TERM,
    /** Pauses a process until {@link #CONT}. */
    STOP,
    CONT;

    /** Sends the signal, and returns when that is done. */
    public void send(Collection<Long> pids) throws IOException {
        List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", "kill -" + name() + " \"$@\"", "kill"));
        pids.forEach(pid -> command.add(Long.toString(pid)));
        Process kill = new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        kill.onExit().join();
    }
}

package io.nemcon.simulation.machine;

/**
 * Ends a thread of a process that was killed. An error, so that no code handles it like a failure. Code that catches it
 * all the same gets it again at its next call of the machine.
 */
public final class ProcessGone extends Error {

    private static final long serialVersionUID = 1L;

    ProcessGone(String process) {
        super(process + " was killed", null, false, false);
    }
}

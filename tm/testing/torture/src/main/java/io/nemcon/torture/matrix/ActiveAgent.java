package io.nemcon.torture.matrix;

import io.nemcon.fixtures.process.ChildProcess;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Knows which of two processes has the active agent: the one that registered first, and whose session has not ended
 * since. Used by one thread.
 */
final class ActiveAgent {

    private final MatrixProcess agent;
    private final MatrixProcess mate;
    private @Nullable MatrixProcess active;

    /** @param agent has the active agent now */
    ActiveAgent(MatrixProcess agent, MatrixProcess mate) {
        this.agent = agent;
        this.mate = mate;
        this.active = agent;
    }

    MatrixProcess otherThan(MatrixProcess one) {
        return one == agent ? mate : agent;
    }

    /** Called when the process's session is over, or soon will be. */
    void gone(MatrixProcess one) {
        if (active == one) {
            active = otherThan(one);
        }
    }

    /** Called when it is uncertain which one is active. */
    void unknown() {
        active = null;
    }

    /**
     * Makes this process the active one. If it is not, the other one is ended and started again, so that it registers
     * after this one.
     */
    void becomes(MatrixProcess wanted) throws IOException, InterruptedException {
        if (active == wanted) {
            return;
        }
        MatrixProcess other = otherThan(wanted);
        ChildProcess before = other.child().process();
        other.kill();
        if (!before.isAlive()) {
            other.start();
        }
        other.awaitReady();
        active = wanted;
    }
}

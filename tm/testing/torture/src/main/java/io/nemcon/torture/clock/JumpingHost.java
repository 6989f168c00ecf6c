package io.nemcon.torture.clock;

import io.nemcon.node.host.Host;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The real machine with a wall clock that can be set. Its monotonic clock is not affected. Thread-safe. */
public final class JumpingHost extends ForwardingHost {

    private static final Logger LOG = LoggerFactory.getLogger(JumpingHost.class);
    private static final String COMMAND = "clock ";

    private volatile long aheadMs;

    public JumpingHost(Host machine) {
        super(machine);
    }

    /** Returns the line for a process's standard input that sets its clock this far ahead of the true time. */
    public static String command(long aheadMs) {
        return COMMAND + aheadMs;
    }

    /** Carries out such a line, and ignores others. */
    public void hear(String line) {
        if (line.startsWith(COMMAND)) {
            aheadMs = Long.parseLong(line.substring(COMMAND.length()));
            LOG.info("this process's wall clock is {} ms ahead now", aheadMs);
        }
    }

    @Override
    public long currentTimeMillis() {
        return super.currentTimeMillis() + aheadMs;
    }
}

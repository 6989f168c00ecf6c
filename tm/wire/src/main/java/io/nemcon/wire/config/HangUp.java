package io.nemcon.wire.config;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sun.misc.Signal;

/**
 * Keeps SIGHUP from ending the JVM. Many servers read their configuration again at this signal, and it also comes when
 * a terminal is closed. Nothing has to be done here: certificates are read again by themselves, and anything else takes
 * a restart.
 */
public final class HangUp {

    private static final Logger LOG = LoggerFactory.getLogger(HangUp.class);

    private HangUp() {}

    /** Lets this process survive the signal from now on. */
    public static void outlive() {
        try {
            Signal.handle(
                    new Signal("HUP"),
                    signal -> LOG.info(
                            "SIGHUP is ignored: renewed certificates are used without it, and other settings need a"
                                    + " restart"));
        } catch (IllegalArgumentException noSuchSignal) {
            LOG.debug(
                    "no SIGHUP handler was installed: this system has no such signal, or the JVM runs" + " with -Xrs",
                    noSuchSignal);
        }
    }
}

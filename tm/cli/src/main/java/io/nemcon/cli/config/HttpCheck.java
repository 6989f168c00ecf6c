package io.nemcon.cli.config;

import io.nemcon.daemon.http.HttpPorts;
import io.nemcon.server.config.HttpConfig;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireSecurity;
import java.io.IOException;
import java.util.function.Consumer;

/** Finds what would keep the HTTP port of a node or an agent closed. */
record HttpCheck(HttpConfig http, WireSecurity security, LocalMachine machine, ConfigFindings findings) {

    /** @param taken receives what is wrong with a port that somebody has chosen */
    void run(Consumer<String> taken) {
        WireEndpoint probes = http.probes();
        if (probes != null) {
            taken.accept(machine.whyNotFree("http.probes", probes));
        }
        WireEndpoint listen = http.listen();
        if (listen == null) {
            return;
        }
        try {
            HttpPorts.check(http, security);
        } catch (IOException unusable) {
            findings.fault(String.valueOf(unusable.getMessage()));
            return;
        }
        String why = machine.whyNotFree("http.listen", listen);
        if (http.isDefault()) {
            findings.warningIfAny(why);
        } else {
            taken.accept(why);
        }
    }
}

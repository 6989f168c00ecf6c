package io.nemcon.daemon.server;

import io.nemcon.node.recent.CertificateWarning;
import io.nemcon.server.config.DiscoveryConfig;
import io.nemcon.server.config.HttpConfig;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.server.config.ZooKeeperConfig;
import io.nemcon.wire.WireSecurity;
import io.nemcon.wire.handshake.CertificateWatch;
import io.nemcon.wire.handshake.CertificateWatch.Source;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The certificates of all ports of a node. */
record NodeCertificates(CertificateWatch watch) {

    static NodeCertificates of(NodeConfig config) {
        WireSecurity security = config.security();
        List<Source> sources = new ArrayList<>();
        sources.add(new Source(security.certificate(), security.privateKey(), security.trust()));
        HttpConfig http = config.http();
        if (http.listen() != null) {
            sources.add(new Source(http.certificate(), http.privateKey(), null));
        }
        ZooKeeperConfig zooKeeper = config.zooKeeper();
        if (zooKeeper.listen() != null) {
            sources.add(new Source(zooKeeper.certificate(), zooKeeper.privateKey(), null));
        }
        for (DiscoveryConfig.Port port : config.discovery().ports()) {
            if (port.listen() != null) {
                sources.add(new Source(port.certificate(), port.privateKey(), null));
            }
        }
        return new NodeCertificates(new CertificateWatch(sources));
    }

    List<CertificateWarning> warnings() {
        return watch.at(Instant.now()).stream()
                .filter(one -> !one.warning().isEmpty())
                .map(one -> new CertificateWarning(one.valid(), one.warning()))
                .toList();
    }
}

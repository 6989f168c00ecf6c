package io.nemcon.xa.setup;

import io.nemcon.client.DecidedBy;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.risk.RiskPolicy;
import java.nio.file.Path;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads the properties of a client. */
final class ClientSettings {

    private final Section properties;
    private NemconConfig config;

    private ClientSettings(Section properties, NemconConfig ledger) {
        this.properties = properties;
        this.config = ledger;
    }

    static NemconConfig read(Section properties, Supplier<Path> defaultFolder) {
        return new ClientSettings(properties, ledger(properties, defaultFolder)).read();
    }

    private static NemconConfig ledger(Section properties, Supplier<Path> defaultFolder) {
        String nodes = properties.get("group");
        String folder = properties.get("folder");
        String inMemory = properties.get("in-memory");
        if (nodes != null
                && nodes.isBlank()) { // An unset variable must not silently give each instance its own ledger.
            throw new IllegalArgumentException(
                    "nemcon.group is empty: set it to the nodes of the group, comma-separated"
                            + " host:port, or remove the property to use an embedded ledger");
        }
        if (nodes != null) {
            return NemconConfig.group(nodes);
        }
        if (inMemory != null && Section.flag(inMemory) && folder == null) { // A test may inherit the secret alone.
            return NemconConfig.inMemory();
        }
        for (String secret : new String[] {"secret", "secret-file"}) {
            if (properties.get(secret) != null) {
                throw new IllegalArgumentException(
                        "nemcon." + secret + " is set, but nemcon.group is not: set nemcon.group"
                                + " to the nodes of the group, or remove the secret to use an embedded ledger");
            }
        }
        return NemconConfig.embedded(folder != null ? Path.of(folder) : defaultFolder.get());
    }

    private NemconConfig read() {
        set("name", String::strip, NemconConfig::name);
        set("decided-by", text -> Section.choice(DecidedBy.class, text), NemconConfig::decidedBy);
        set("risks", text -> Section.choice(RiskPolicy.class, text), NemconConfig::risks);
        set(
                "accepted-risks",
                text -> Stream.of(text.split(",")).map(String::strip).toList(),
                NemconConfig::acceptedRisks);
        set("transaction-timeout", Section::duration, NemconConfig::transactionTimeout);
        set("request-timeout", Section::duration, NemconConfig::requestTimeout);
        set("session-ttl", Section::duration, NemconConfig::sessionTtl);
        set("close-timeout", Section::duration, NemconConfig::closeTimeout);
        set("transactions-max", Section::number, NemconConfig::transactionsMax);
        set("branches-max", Section::number, NemconConfig::branchesMax);
        set("threads-max", Section::number, NemconConfig::threadsMax);
        set("read-from", String::strip, NemconConfig::readFrom);
        set("secret", Function.identity(), NemconConfig::secret);
        set("secret-file", Path::of, NemconConfig::secretFile);
        set("trust", Path::of, NemconConfig::trust);
        String certificate = properties.get("certificate");
        String key = properties.get("private-key");
        if (certificate != null && key != null) {
            return config.clientCertificate(Path.of(certificate), Path.of(key));
        }
        if (certificate != null || key != null) {
            throw new IllegalArgumentException(
                    "nemcon.certificate and nemcon.private-key must be set together, but only one of them is set");
        }
        return config;
    }

    private <T> void set(String name, Function<String, T> parser, BiFunction<NemconConfig, T, NemconConfig> setter) {
        properties.read(name, text -> config = setter.apply(config, parser.apply(text)));
    }
}

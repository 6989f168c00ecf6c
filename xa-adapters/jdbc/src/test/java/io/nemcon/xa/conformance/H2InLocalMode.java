package io.nemcon.xa.conformance;

import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.spi.Mode;

/** An H2 server by its local transactions, as any JDBC database takes part. */
final class H2InLocalMode extends H2Conformance {

    @Override
    public String label() {
        return "H2 in local mode";
    }

    @Override
    public NemconDataSourceBuilder connectTo(NemconDataSourceBuilder source, String url) {
        return super.connectTo(source, url).mode(Mode.LOCAL);
    }

    @Override
    public String decisionText() {
        return "COMMIT";
    }

    /** It is parsed before it runs. */
    @Override
    public int messagesFromTextToDecision() {
        return 1;
    }

    @Override
    public boolean endsHolders() {
        return false;
    }

    @Override
    public Mode mode() {
        return Mode.LOCAL;
    }
}

package io.nemcon.boot.queue;

import java.io.IOException;
import java.nio.file.Path;

class ArtemisListenersIT extends ListenerComparison {

    @Override
    Broker newBroker(Path folder) throws IOException {
        return new Broker.Artemis(folder);
    }
}

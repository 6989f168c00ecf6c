package io.nemcon.client;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class OpeningMessageTest {

    @Test
    void aClientThatOnlyRecoversAnEmbeddedLedgerDoesNotSayThatItUsesIt(@TempDir Path folder) {
        Logger logger = (Logger) LoggerFactory.getLogger(NemconClient.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        Level before = logger.getLevel();
        log.start();
        logger.addAppender(log);
        logger.setLevel(Level.INFO);
        try {
            Nemcon.open(NemconConfig.embedded(folder).name("shop")).close();
            Nemcon.open(NemconConfig.embedded(folder).name("recovery").standingAgent())
                    .close();
        } finally {
            logger.setLevel(before);
            logger.detachAppender(log);
        }

        assertThat(log.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .filteredOn(line -> line.contains("uses an embedded ledger"))
                .singleElement()
                .asString()
                .contains("'shop'");
    }
}

package io.nemcon.wire.config;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.slf4j.LoggerFactory;
import sun.misc.Signal;
import sun.misc.SignalHandler;

class HangUpTest {

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "there is no such signal")
    void aProcessOutlivesItAndSaysWhatItChanges() throws Exception {
        BlockingQueue<ILoggingEvent> said = new LinkedBlockingQueue<>();
        Logger log = (Logger) LoggerFactory.getLogger(HangUp.class);
        AppenderBase<ILoggingEvent> ear = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                said.add(event);
            }
        };
        ear.start();
        log.addAppender(ear);
        log.setLevel(Level.INFO);
        log.setAdditive(false);

        Signal hangUp = new Signal("HUP");
        boolean ignored = Signal.handle(hangUp, SignalHandler.SIG_DFL) == SignalHandler.SIG_IGN;
        HangUp.outlive();
        Signal.raise(hangUp);

        if (!ignored) { // whoever was started by nohup never hears of it
            assertThat(said.poll(1, TimeUnit.MINUTES)).isNotNull().satisfies(event -> {
                assertThat(event.getLevel()).isEqualTo(Level.INFO);
                assertThat(event.getFormattedMessage()).contains("SIGHUP");
            });
        }
    }
}

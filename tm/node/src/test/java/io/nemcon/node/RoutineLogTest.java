package io.nemcon.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.event.EventRecordingLogger;
import org.slf4j.event.Level;
import org.slf4j.event.SubstituteLoggingEvent;
import org.slf4j.helpers.SubstituteLogger;

class RoutineLogTest {

    @Test
    void onlyANodeOfAGroupWarns() {
        Queue<SubstituteLoggingEvent> events = new ArrayDeque<>();
        Logger log = new EventRecordingLogger(new SubstituteLogger("node", events, false), events);

        LedgerNodeConfig.forGroup().routineLog().warn(log, "paused for {}", "2 s");
        LedgerNodeConfig.embedded().routineLog().warn(log, "paused for {}", "2 s");

        assertThat(events).extracting(SubstituteLoggingEvent::getLevel).containsExactly(Level.WARN, Level.DEBUG);
    }
}

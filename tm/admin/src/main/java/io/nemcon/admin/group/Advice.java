package io.nemcon.admin.group;

import io.nemcon.client.internal.IncidentAdvice;
import io.nemcon.client.internal.OperatorCalls;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Explains what an incident means and what to do about it with the command line. */
public final class Advice {

    private Advice() {}

    public static String meaning(IncidentInfo incident) {
        return IncidentAdvice.meaning(incident);
    }

    /** Returns instructions, each followed by the commands to run; empty if the incident is closed. */
    public static List<String> whatToDo(IncidentInfo incident) {
        return IncidentAdvice.whatToDo(incident, OperatorCalls.COMMAND_LINE);
    }

    /** Returns the id of the transaction that the incident is about; null if it is about none of ours. */
    public static @Nullable String tx(IncidentInfo incident) {
        return IncidentAdvice.tx(incident);
    }
}

package io.nemcon.cli.operator;

import io.nemcon.admin.IncidentView;
import io.nemcon.admin.Loss;
import io.nemcon.admin.group.Advice;
import io.nemcon.core.protocol.Answer.Closing;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.text.Plurals;

/** Prints a single incident. */
final class IncidentText {

    private IncidentText() {}

    /** @param target see {@link LedgerTask#target} */
    static void print(IncidentView view, Details out, long nowMs, String target) {
        IncidentInfo incident = view.incident();
        Closing closing = incident.closing();
        String tx = Advice.tx(incident);
        out.line("incident", incident.incident() + (closing == null ? ", open" : ", closed"));
        out.line("kind", incident.kind() + ": " + Advice.meaning(incident));
        out.line("resource", incident.resource().value());
        if (!incident.branch().isEmpty()) {
            out.line("branch", incident.branch());
        }
        if (tx != null) {
            out.line("tx", tx);
            out.line("databases", String.join(", ", view.databases()));
        }
        out.line("opened", Text.moment(incident.openedMs(), nowMs));
        String reports = Plurals.count(incident.reports(), "report");
        out.line("last seen", Text.moment(incident.lastSeenMs(), nowMs) + ", " + reports);
        out.line("evidence", incident.evidence());
        if (view.loss() != null) {
            print(view.loss(), out);
        }
        if (closing != null) {
            out.line("closed", Text.moment(closing.closedMs(), nowMs) + ", by " + closing.who() + ": " + closing.why());
        }
        String label = "what to do";
        for (String step : Advice.whatToDo(incident)) {
            if (step.startsWith("nemcon ")) {
                out.unwrapped(label, step.startsWith("nemcon undo ") ? step : step + target);
            } else {
                out.line(label, step);
            }
            label = "";
        }
    }

    static void print(Loss loss, Details out) {
        out.line("loss", loss.summary());
        for (IncidentInfo lost : loss.lostBranches()) {
            out.line("lost", "a branch of tx " + Advice.tx(lost) + " (incident " + lost.incident() + ")");
        }
        loss.held().forEach(held -> printHeld(held, out));
    }

    static void printHeld(IncidentInfo held, Details out) {
        out.line(
                "held",
                "tx " + Advice.tx(held) + " (incident " + held.incident() + "): "
                        + held.evidence().substring(IncidentInfo.HELD.length()));
    }
}

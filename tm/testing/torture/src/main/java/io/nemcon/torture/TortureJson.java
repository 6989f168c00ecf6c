package io.nemcon.torture;

import com.fasterxml.jackson.core.JsonGenerator;
import io.nemcon.harness.OneLineJson;
import io.nemcon.torture.plan.PlannedFaultKind;
import io.nemcon.torture.plan.Setup;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;

/** Formats the result for a program, as one JSON object on one line. The fields for checks count what is wrong. */
final class TortureJson {

    private TortureJson() {}

    /** @param setups that of each round that was run */
    static String of(TortureResult result, List<Setup> setups) {
        return OneLineJson.of(json -> {
            json.writeNumberField("seed", result.seed());
            json.writeNumberField("seconds", result.seconds());
            json.writeNumberField("committed", result.committed());
            json.writeNumberField("rolledBack", result.rolledBack());
            json.writeNumberField("unknown", result.unknown());
            json.writeObjectFieldStart("faults");
            for (PlannedFaultKind kind : PlannedFaultKind.values()) {
                json.writeNumberField(kind.word(), result.faults().getOrDefault(kind, 0));
            }
            json.writeEndObject();
            json.writeNumberField("switchovers", result.switchovers());
            json.writeNumberField("failovers", result.failovers());
            json.writeNumberField("restores", result.restores());
            json.writeObjectFieldStart("checks");
            json.writeNumberField("bankSum", result.bankSum());
            json.writeNumberField("toldVersusThere", result.toldVersusThere());
            json.writeNumberField("cycles", result.cycles());
            json.writeNumberField("locks", result.locks());
            json.writeNumberField("preparedLeft", result.aftermath().preparedLeft());
            json.writeNumberField("unfinishedLeft", result.aftermath().unfinished());
            json.writeNumberField("incidents", result.aftermath().incidents());
            json.writeNumberField("idleApps", result.aftermath().idle().size());
            json.writeNumberField("locksLeft", result.aftermath().locks().size());
            json.writeEndObject();
            json.writeNumberField("locksGranted", result.grants());
            json.writeNumberField("faultsFailed", result.failures().size());
            json.writeNumberField("hiddenPrepared", result.aftermath().hidden());
            write(json, "failoverMaxMs", result.failoverMaxMs());
            write(json, "resolveMaxMs", result.resolveMaxMs());
            write(json, "unhinderedResolveMaxMs", result.unhinderedResolveMaxMs());
            json.writeObjectFieldStart("rounds");
            for (Setup setup : Setup.values()) {
                json.writeNumberField(setup.toString(), Collections.frequency(setups, setup));
            }
            json.writeEndObject();
            json.writeBooleanField("ok", result.ok());
        });
    }

    /** Writes null if nothing was measured. */
    private static void write(JsonGenerator json, String field, OptionalLong value) throws IOException {
        if (value.isPresent()) {
            json.writeNumberField(field, value.getAsLong());
        } else {
            json.writeNullField(field);
        }
    }
}

package io.nemcon.simulation.cli;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.nemcon.simulation.planted.Garden;
import io.nemcon.simulation.planted.Garden.Harvest;
import io.nemcon.simulation.planted.Plant;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Reports how many seeds it takes to find each planted bug: a table for people, and one line for programs. */
final class PlantedReport {

    private static final String ROW = "%-40s %-6s %5s  %-8s %-16s %s%n";

    private final PrintWriter out;
    private final boolean json;
    private final boolean trace;

    PlantedReport(PrintWriter out, boolean json, boolean trace) {
        this.out = out;
        this.json = json;
        this.trace = trace;
    }

    /** Returns the exit code. */
    int run(List<Plant> plants, long firstSeed, long seedsMax) {
        Garden garden = new Garden();
        List<Harvest> harvests = new ArrayList<>();
        out.printf(Locale.ROOT, ROW, "planted", "found", "seeds", "control", "by", "scenario");
        for (Plant plant : plants) {
            Harvest harvest = garden.harvest(plant, firstSeed, seedsMax);
            long lastSeed = firstSeed + harvest.seeds() - 1;
            harvests.add(harvest);
            tell(harvest, lastSeed);
            if (trace) {
                garden.trace(plant, lastSeed, out::println);
            }
        }
        long found = harvests.stream().filter(Harvest::found).count();
        out.println(found + " of " + harvests.size() + " found within " + seedsMax + " seeds each");
        if (json) {
            out.println(json(harvests));
        }
        out.flush();
        return found == harvests.size() ? 0 : 1;
    }

    private void tell(Harvest harvest, long lastSeed) {
        String by = harvest.how().isEmpty() ? "" : harvest.how().split(" ", 2)[0];
        out.printf(
                Locale.ROOT,
                ROW,
                harvest.plant(),
                harvest.found() ? "yes" : "NO",
                harvest.seeds(),
                harvest.controlPassed() ? "passed" : "FAILED",
                by,
                harvest.scenario());
        if (!harvest.controlPassed()) {
            out.println("    without the bug, " + harvest.controlViolation());
            out.println("    ./nemcon simulate --planted --only " + harvest.plant() + " --trace --seed " + lastSeed);
        }
        out.flush();
    }

    private static String json(List<Harvest> harvests) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = new JsonFactory().createGenerator(text)) {
            json.writeStartObject();
            json.writeArrayFieldStart("planted");
            for (Harvest harvest : harvests) {
                json.writeStartObject();
                json.writeStringField("name", harvest.plant().name());
                json.writeBooleanField("found", harvest.found());
                json.writeNumberField("seeds", harvest.seeds());
                json.writeBooleanField("controlPassed", harvest.controlPassed());
                json.writeStringField("scenario", harvest.scenario());
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        } catch (IOException impossible) {
            throw new UncheckedIOException("writing into memory failed", impossible);
        }
        return text.toString();
    }
}

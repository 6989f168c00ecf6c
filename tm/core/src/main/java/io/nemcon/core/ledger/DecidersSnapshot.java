package io.nemcon.core.ledger;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer;
import java.util.Collection;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The part of a snapshot about databases that decide. */
final class DecidersSnapshot {

    private DecidersSnapshot() {}

    static void write(ByteWriter out, Ledger ledger, Consumer<SequenceSet> sets) {
        for (Session session : ledger.sessions.all()) {
            write(out, session.deciders);
            sets.accept(session.abortedForGood);
        }
        out.writeVar(ledger.settlements.size());
        for (Settlements.Question question : ledger.settlements.all()) {
            question.gtrid.writeTo(out.writeVar(question.place));
            out.writeLong(question.askedMs);
            write(out, question.branches);
            write(out, question.silent);
        }
    }

    /** Reads it into a ledger that has its sessions already. */
    static void read(ByteReader in, Ledger ledger, Supplier<SequenceSet> sets) {
        for (Session session : ledger.sessions.all()) {
            read(in, Limits.RESOURCES_MAX, session.deciders);
            session.abortedForGood = sets.get();
        }
        for (int left = in.readCount(Integer.MAX_VALUE); left > 0; left--) {
            Settlements.Question question = new Settlements.Question(in.readVar(), Gtrid.readFrom(in), in.readLong());
            read(in, Limits.RESOURCES_MAX, question.branches);
            read(in, Limits.RESOURCES_MAX, question.silent);
            ledger.settlements.add(question);
        }
    }

    static void writeReportsAndPositions(ByteWriter out, Ledger ledger) {
        for (Resources.Resource resource : ledger.resources.all()) {
            out.writeVar(resource.reportsOwed.size());
            resource.reportsOwed.forEach(out::writeVar);
            out.writeLong(resource.reached.timeline()).writeLong(resource.reached.position());
        }
    }

    static void readReportsAndPositions(ByteReader in, Ledger ledger) {
        for (Resources.Resource resource : ledger.resources.all()) {
            for (int left = in.readCount(Integer.MAX_VALUE); left > 0; left--) {
                resource.reportsOwed.add(in.readVar());
            }
            resource.reached = new Answer.LogPosition(in.readLong(), in.readLong());
        }
    }

    static void write(ByteWriter out, Collection<ResourceName> resources) {
        out.writeVar(resources.size());
        resources.forEach(resource -> out.writeString(resource.value()));
    }

    static void read(ByteReader in, int countMax, Collection<ResourceName> resources) {
        for (int left = in.readCount(countMax); left > 0; left--) {
            resources.add(new ResourceName(in.readString()));
        }
    }
}

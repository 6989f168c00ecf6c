package io.nemcon.core.ledger;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Aborted transactions that a database may have committed all the same, while the databases are being asked. A single
 * yes decides COMMIT; once all have said no, the abort is final.
 */
final class Settlements {

    /** The question about one transaction. */
    static final class Question {

        /** Its place among transactions that are not over. */
        final long place;

        final Gtrid gtrid;
        final long askedMs;

        /** Resources with branches of it. */
        final TreeSet<ResourceName> branches = new TreeSet<>();

        /** Databases that have not answered. Once the question is added, only {@link #answered} changes them. */
        final TreeSet<ResourceName> silent = new TreeSet<>();

        Question(long place, Gtrid gtrid, long askedMs) {
            this.place = place;
            this.gtrid = gtrid;
            this.askedMs = askedMs;
        }
    }

    private final Map<Gtrid, Question> open = new LinkedHashMap<>();
    private final ResourceIndex<Question> bySilent = new ResourceIndex<>();

    boolean isEmpty() {
        return open.isEmpty();
    }

    boolean isFull() {
        return open.size() >= Limits.SETTLEMENTS_MAX;
    }

    int size() {
        return open.size();
    }

    Collection<Question> all() {
        return open.values();
    }

    @Nullable
    Question find(Gtrid gtrid) {
        return open.isEmpty() ? null : open.get(gtrid);
    }

    void add(Question question) {
        open.put(question.gtrid, question);
        question.silent.forEach(resource -> bySilent.add(resource, question.gtrid, question));
    }

    /** Stops waiting for a database. Returns whether its answer was awaited. */
    boolean answered(Question question, ResourceName decider) {
        bySilent.remove(decider, question.gtrid);
        return question.silent.remove(decider);
    }

    @Nullable
    Question remove(Gtrid gtrid) {
        Question question = open.remove(gtrid);
        if (question != null) {
            question.silent.forEach(resource -> bySilent.remove(resource, gtrid));
        }
        return question;
    }

    /** Returns the sessions that began them: their outcomes are kept until these questions are settled. */
    Set<SessionId> owners() {
        Set<SessionId> owners = new HashSet<>();
        open.keySet().forEach(gtrid -> owners.add(gtrid.session()));
        return owners;
    }

    /** Returns how many wait for this resource's answer. */
    long waitingFor(ResourceName decider) {
        return bySilent.of(decider).size();
    }

    /** Returns the transactions that this resource has to answer for, the oldest first. */
    List<Gtrid> askedOf(ResourceName decider, int max) {
        List<Gtrid> asked = new ArrayList<>();
        bySilent.of(decider).stream().limit(max).forEach(question -> asked.add(question.gtrid));
        return asked;
    }

    /** Called only if there are any: without deciding databases the state has the same hash as before they existed. */
    void hashInto(StateHash hash) {
        hash.add(open.size());
        for (Question question : open.values()) {
            hash.add(question.place)
                    .add(question.gtrid.incarnation())
                    .add(question.gtrid.session().index())
                    .add(question.gtrid.sequence())
                    .add(question.askedMs)
                    .add(question.branches.size())
                    .add(question.silent.size());
            question.branches.forEach(resource -> hash.add(resource.value()));
            question.silent.forEach(resource -> hash.add(resource.value()));
        }
    }
}

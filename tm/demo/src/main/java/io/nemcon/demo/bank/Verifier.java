package io.nemcon.demo.bank;

import io.nemcon.core.id.Gtrid;
import io.nemcon.harness.ObservedOutcome;
import io.nemcon.harness.database.BankDatabase;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Compares the transfers in the two databases with the apps' notes. To be run when nothing changes them any more. */
public record Verifier(BankDatabase first, BankDatabase second) {

    /**
     * Reads both databases and compares them with the notes.
     *
     * @param notes of every app, including the killed ones
     * @param inDoubtLeft prepared branches counted just before
     */
    public BankVerdict verify(long moneyBefore, List<AppNotes> notes, int inDoubtLeft) throws SQLException {
        Set<Gtrid> inFirst = first.transfers();
        Set<Gtrid> inSecond = second.transfers();
        Predicate<Gtrid> inBoth = gtrid -> inFirst.contains(gtrid) && inSecond.contains(gtrid);
        Predicate<Gtrid> inAny = gtrid -> inFirst.contains(gtrid) || inSecond.contains(gtrid);
        return new BankVerdict(
                moneyBefore,
                first.money() + second.money(),
                count(notes, ObservedOutcome.COMMITTED),
                count(notes, ObservedOutcome.ROLLED_BACK),
                count(notes, ObservedOutcome.UNKNOWN)
                        + notes.stream()
                                .mapToLong(app -> app.unanswered().size())
                                .sum(),
                count(notes, ObservedOutcome.COMMITTED, inBoth.negate()),
                count(notes, ObservedOutcome.ROLLED_BACK, inAny),
                onlyIn(inFirst, inSecond) + onlyIn(inSecond, inFirst),
                unasked(notes, inFirst, inSecond),
                inDoubtLeft);
    }

    private static long count(List<AppNotes> notes, ObservedOutcome told) {
        return count(notes, told, gtrid -> true);
    }

    private static long count(List<AppNotes> notes, ObservedOutcome told, Predicate<Gtrid> which) {
        return notes.stream()
                .flatMap(app -> app.told().stream())
                .filter(note -> note.told() == told && which.test(note.gtrid()))
                .count();
    }

    private static long unasked(List<AppNotes> notes, Set<Gtrid> inFirst, Set<Gtrid> inSecond) {
        Set<Gtrid> rest = new HashSet<>(inFirst);
        rest.addAll(inSecond);
        notes.forEach(app -> {
            rest.removeAll(app.unanswered());
            app.told().forEach(note -> rest.remove(note.gtrid()));
        });
        return rest.size();
    }

    private static long onlyIn(Set<Gtrid> here, Set<Gtrid> there) {
        return here.stream().filter(gtrid -> !there.contains(gtrid)).count();
    }
}

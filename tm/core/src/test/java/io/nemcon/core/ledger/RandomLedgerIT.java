package io.nemcon.core.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.ServiceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Change;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.Entry;
import io.nemcon.core.protocol.EntryCodec;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.RegistryAnswer;
import io.nemcon.core.protocol.RegistryQuery;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.Topics;
import io.nemcon.core.transcript.Seeds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * The ledger against {@link NaiveLedger} over random logs: every result, every outcome, every list, and what must
 * always hold, after every entry. How to rerun a seed or run more of them: {@link Seeds}.
 */
class RandomLedgerIT {

    private static final int ENTRIES = 600;

    private static final List<ResourceName> RESOURCES =
            List.of(new ResourceName("orders"), new ResourceName("stock"), new ResourceName("audit"));

    @Test
    void ledgerMatchesFullHistoryModelForRandomLogs() {
        Set<String> seen = new TreeSet<>();
        Seeds.each(12, seed -> new Run(seed, seen).play());
        if (Long.getLong("nemcon.seed") == null) {
            assertThat(seen)
                    .as("what the random logs came across")
                    .contains(
                            "COMMITTED, then FORGOTTEN",
                            "ABORTED, then FORGOTTEN",
                            "PENDING, then ABORTED",
                            "PENDING, then COMMITTED",
                            "DECIDE(COMMIT) after the end: ABORTED",
                            "DECIDE(COMMIT) after the end: COMMITTED",
                            "DECIDE(COMMIT) after the end: FORGOTTEN",
                            "Duplicate",
                            "NotApplicable",
                            "Refused",
                            "FORGOTTEN, then COMMITTED by a person",
                            "FORGOTTEN, then ABORTED by a person",
                            "PENDING, then ABORTED by a person",
                            "incident closed",
                            "resource removed with branches",
                            "waits for a person",
                            "SessionEnded",
                            "Joined",
                            "JoinsDiffer",
                            "COMMITTED with joins",
                            "joined, and aborted with a session",
                            "instance registered",
                            "instance suspect",
                            "instance DEREGISTERED",
                            "instance SESSION_ENDED",
                            "instance EXPIRED",
                            "instance EXPIRED, once suspect",
                            "instances not sent again");
        }
    }

    private static final class Run {

        private final RandomLog log;
        private final NaiveLedger naive = new NaiveLedger();
        private final Set<String> seen;
        private Ledger ledger = new Ledger();

        /** Takes the same entries, with its snapshots at other points. */
        private Ledger other = new Ledger();

        /** What a watcher knows, by topic and key. */
        private final Map<String, Change> watched = new TreeMap<>();

        /** What somebody was answered who asks now and then. */
        private final Map<ServiceName, RegistryAnswer.Instances> answered = new HashMap<>();

        private final Map<Gtrid, Outcome> told = new HashMap<>();
        private final Set<Gtrid> committed = new HashSet<>();
        private final Set<SessionId> ended = new HashSet<>();
        private final Set<Gtrid> resolved = new HashSet<>();

        Run(long seed, Set<String> seen) {
            this.seen = seen;
            this.log = new RandomLog(seed);
        }

        void play() {
            for (int i = 1; i <= ENTRIES; i++) {
                Entry entry = EntryCodec.decode(EntryCodec.encode(log.next()));
                step(entry);
                if (i % 29 == 0) {
                    ledger = LedgerScript.restored(ledger);
                }
                if (i % 41 == 0) {
                    other = LedgerSnapshot.read(LedgerSnapshot.write(other));
                }
                if (i % 20 == 0) {
                    compareOutcomes(everything());
                    compareLists();
                }
            }
        }

        private void step(Entry entry) {
            Set<SessionId> endedBefore = Set.copyOf(ended);
            Set<Gtrid> joinedBefore = naive.joined();
            Applied applied = ledger.apply(log.index(), log.term(), entry);
            List<Result> results = applied.results();
            List<Result> expected = naive.apply(log.index(), log.term(), entry);
            checkThatJoinedOnesAreTold(joinedBefore, applied.effects());
            checkThatWatchersAreTold(applied.effects());
            other.apply(log.index(), log.term(), entry);
            for (int i = 0; i < results.size(); i++) {
                Command command = entry.commands().get(i);
                assertThat(withoutWords(results.get(i)))
                        .as("entry %s, command %s: %s", log.index(), i, command)
                        .isEqualTo(expected.get(i));
                seen.add(results.get(i).getClass().getSimpleName());
                note(command, results.get(i));
                checkNoCommitAfterTheEnd(endedBefore, command, results.get(i));
            }
            log.learn(results);
            assertThat(ledger.hash()).as("hash at %s", log.index()).isEqualTo(other.hash());
            log.everySession().stream().filter(id -> !ledger.isAlive(id)).forEach(ended::add);
            compareOutcomes(namedIn(entry));
        }

        /** Whoever has joined is told with the entry that decides, and nobody is told anything that is not so. */
        private void checkThatJoinedOnesAreTold(Set<Gtrid> joinedBefore, List<Effect> effects) {
            Set<Gtrid> toldNow = new HashSet<>();
            for (Effect effect : effects) {
                if (effect instanceof Effect.JoinedDecided decided) {
                    assertThat(toldNow.add(decided.gtrid())).as("told once").isTrue();
                    assertThat(decided.outcome()).isEqualTo(naive.outcome(decided.gtrid()));
                    if (decided.reason() == Reason.JOINED_SESSION_ENDED) {
                        seen.add("joined, and aborted with a session");
                    }
                } else if (effect instanceof Effect.ResourceRemoved removed) {
                    seen.add("resource removed" + (removed.branches() > 0 ? " with branches" : ""));
                }
            }
            Set<Gtrid> decidedNow = new HashSet<>(joinedBefore);
            decidedNow.removeAll(naive.joined());
            assertThat(toldNow).as("joined ones told at %s", log.index()).containsAll(decidedNow);
        }

        /**
         * Whoever heard every change since the beginning knows the state, and so does whoever begins with the state of
         * now.
         */
        private void checkThatWatchersAreTold(List<Effect> effects) {
            for (Effect effect : effects) {
                if (effect instanceof Effect.Changed changed) {
                    Change change = changed.change();
                    String key = change.topic() + " " + change.key();
                    if (change instanceof Change.InstanceChanged put) {
                        assertThat(put).as("a change that changes something").isNotEqualTo(watched.put(key, put));
                        seen.add(put.instance().suspect() ? "instance suspect" : "instance registered");
                    } else if (change instanceof Change.InstanceRemoved removed) {
                        Change before = watched.remove(key);
                        assertThat(before).as("it was there").isNotNull();
                        boolean suspect =
                                ((Change.InstanceChanged) before).instance().suspect();
                        seen.add("instance " + removed.reason() + (suspect ? ", once suspect" : ""));
                    }
                }
            }
            assertThat(ledger.stateOf(Topics.services("")))
                    .as("what watchers know at %s", log.index())
                    .containsExactlyElementsOf(watched.values());
        }

        private RegistryAnswer.Instances instances(ServiceName service) {
            return new RegistryAnswer.Instances(ledger.incarnation(), log.index(), naive.instances(service), false);
        }

        /** At another node too: who has an answer is sent another one, or has the instances that there are. */
        private void askAgain(ServiceName service) {
            RegistryAnswer.Instances had = answered.get(service);
            if (had != null) {
                Answer again = other.answer(new RegistryQuery.InstancesAgain(service, had.incarnation(), had.index()));
                if (again instanceof RegistryAnswer.SameInstances) {
                    assertThat(had.instances()).isEqualTo(naive.instances(service));
                    seen.add("instances not sent again");
                    return;
                }
                assertThat(again).isEqualTo(instances(service));
            }
            answered.put(service, instances(service));
        }

        private void compareServices() {
            for (ServiceName service : RandomLog.SERVICES) {
                assertThat(ledger.answer(new RegistryQuery.Instances(service, "", 1_000)))
                        .isEqualTo(instances(service));
                askAgain(service);
                assertThat(ledger.stateOf(Topics.service(service)))
                        .isEqualTo(naive.instances(service).stream()
                                .map(Change.InstanceChanged::new)
                                .toList());
            }
        }

        private void note(Command command, Result result) {
            if (command instanceof Command.FromSession request
                    && request.body() instanceof SessionCommand.Decide decide
                    && !decide.joins().isEmpty()
                    && result instanceof Result.Decided decided
                    && decided.outcome() == Outcome.COMMITTED) {
                seen.add("COMMITTED with joins");
            }
            if (command instanceof Command.FromOperator from && !(result instanceof Result.Refused)) {
                if (from.body() instanceof OperatorCommand.Resolve resolve) {
                    resolved.add(resolve.gtrid());
                } else if (from.body() instanceof OperatorCommand.CloseIncident) {
                    seen.add("incident closed");
                }
            }
        }

        private static Set<Gtrid> namedIn(Entry entry) {
            Set<Gtrid> named = new HashSet<>();
            for (Command command : entry.commands()) {
                if (command instanceof Command.FromSession request
                        && request.body() instanceof SessionCommand.Decide decide) {
                    named.add(decide.gtrid());
                } else if (command instanceof Command.FromOperator from
                        && from.body() instanceof OperatorCommand.Resolve resolve) {
                    named.add(resolve.gtrid());
                }
            }
            return named;
        }

        private Set<Gtrid> everything() {
            Set<Gtrid> all = new LinkedHashSet<>(naive.decided());
            for (SessionId session : log.everySession()) {
                for (long sequence = 1; sequence <= RandomLog.SEQUENCES + 1; sequence += 4) {
                    all.add(new Gtrid(RandomLog.GROUP, RandomLog.INCARNATION, session, sequence));
                }
            }
            return all;
        }

        private static Result withoutWords(Result result) {
            return result instanceof Result.Refused ? NaiveLedger.REFUSED : result;
        }

        /** DECIDE(COMMIT) of a session that had ended and its transaction undecided never commits. */
        private void checkNoCommitAfterTheEnd(Set<SessionId> endedBefore, Command command, Result result) {
            if (command instanceof Command.FromSession request
                    && request.body() instanceof SessionCommand.Decide decide
                    && decide.decision() == Decision.COMMIT
                    && endedBefore.contains(decide.gtrid().session())
                    && result instanceof Result.Decided decided) {
                seen.add("DECIDE(COMMIT) after the end: " + decided.outcome());
                if (decided.outcome() == Outcome.COMMITTED) {
                    assertThat(committed).as("committed before the end").contains(decide.gtrid());
                }
            }
        }

        private void compareOutcomes(Set<Gtrid> gtrids) {
            Answer.Outcomes answer = (Answer.Outcomes) ledger.answer(new Query.Outcomes(List.copyOf(gtrids)));
            for (Answer.OutcomeOf one : answer.outcomes()) {
                if (!one.equals(naive.answer(one.gtrid()))) {
                    assertThat(one).as("at %s", log.index()).isEqualTo(naive.answer(one.gtrid()));
                }
                checkItNeverChanges(one.gtrid(), one.outcome());
                assertThat(ledger.joinsOf(one.gtrid())).isEqualTo(naive.joins(one.gtrid()));
            }
        }

        /** A decision never changes; in the end it is at most forgotten. */
        private void checkItNeverChanges(Gtrid gtrid, Outcome now) {
            if (now == Outcome.COMMITTED) {
                committed.add(gtrid);
            }
            Outcome before = told.put(gtrid, now);
            if (before != null && before != now) {
                boolean byAPerson = resolved.contains(gtrid);
                seen.add(before + ", then " + now + (byAPerson && now != Outcome.FORGOTTEN ? " by a person" : ""));
                boolean decidedNow = before == Outcome.PENDING && now != Outcome.FORGOTTEN;
                // a session that was not opened yet is as one that is forgotten
                boolean opened = before == Outcome.FORGOTTEN && !ended.contains(gtrid.session());
                boolean forgotten = now == Outcome.FORGOTTEN && ended.contains(gtrid.session());
                if (forgotten) {
                    resolved.remove(gtrid); // a person may be asked again
                }
                boolean resolvedNow =
                        byAPerson && !naive.isOwnerKnown(gtrid); // it was forgotten in between, if only shortly
                assertThat(decidedNow || opened || forgotten || resolvedNow)
                        .as("%s was %s and is %s", gtrid, before, now)
                        .isTrue();
            }
        }

        /** Page by page it is the same list, whatever the page's size. */
        private void comparePages() {
            List<Gtrid> listed = new ArrayList<>();
            Answer.Transactions page;
            long after = 0;
            do {
                page = (Answer.Transactions) ledger.answer(new Query.Transactions(after, 7));
                for (Answer.TransactionInfo info : page.transactions()) {
                    assertThat(info.place()).isGreaterThan(after);
                    assertThat(info.outcome()).isEqualTo(naive.outcome(info.gtrid()));
                    after = info.place();
                    listed.add(info.gtrid());
                    if (info.outcome() == Outcome.FORGOTTEN) {
                        seen.add("waits for a person");
                    }
                }
            } while (page.more());
            assertThat(listed).isEqualTo(naive.listed());
        }

        private void compareLists() {
            assertThat(ledger.aliveSessions()).isEqualTo(naive.sessions());
            assertThat(ledger.answer(new Query.Sessions())).isEqualTo(new Answer.Sessions(naive.sessions()));
            assertThat(ledger.answer(Query.Incidents.open())).isEqualTo(new Answer.Incidents(naive.incidents(), false));
            assertThat(ledger.answer(new Query.Incidents(0, 1_000, true)))
                    .isEqualTo(new Answer.Incidents(naive.closed(), false));
            comparePages();
            compareServices();
            for (ResourceName resource : RESOURCES) {
                assertThat(ledger.answer(new Query.Unfinished(resource)))
                        .isEqualTo(new Answer.Unfinished(
                                log.index(), naive.scanWanted(resource), naive.unfinished(resource)));
            }
            Answer.Status status = (Answer.Status) ledger.answer(new Query.Status());
            assertThat(status.sessionsAlive()).isEqualTo(naive.sessions().size());
            for (Answer.ResourceInfo resource : status.resources()) {
                assertThat(resource.agents()).isEqualTo(naive.agents(resource.resource()));
                assertThat(resource.unfinished())
                        .isEqualTo(naive.unfinished(resource.resource()).size());
            }
        }
    }
}

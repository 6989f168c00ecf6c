package io.nemcon.core.protocol;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.LockName;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer.PrimaryAnswer;

/** An operator's command to the ledger. {@link Command.FromOperator} has the person and the reason. */
public sealed interface OperatorCommand {

    /**
     * Decides a transaction that nobody else can decide. Refused if it is decided already. COMMIT is refused too while
     * the owner may still decide: only the owner knows the branches. A committed transaction can be decided again
     * only while it is held after a restore of {@link RestoreScope#SEVERAL_DATABASES}.
     */
    record Resolve(Gtrid gtrid, Decision decision) implements OperatorCommand {}

    /** Closes an incident that a person has settled. Its branch counts as finished. */
    record CloseIncident(long incident) implements OperatorCommand {}

    /**
     * Makes a server the primary of a resource, and refuses the present one.
     *
     * @param server its number in {@link PrimaryAnswer.Servers}, or {@link #ANY}
     */
    record BindResource(ResourceName resource, long server) implements OperatorCommand {

        /** Admits every server, because several primaries share the database. */
        public static final long ANY = 0;
    }

    /** Says what was restored, for an open {@link IncidentKind#RESOURCE_SET_BACK}, which stays open. */
    record DeclareRestore(long incident, RestoreScope scope) implements OperatorCommand {}

    /**
     * Chooses what happens when a database is found to have lost commits.
     *
     * @param workGoesOn whether it is accepted as it is at once, as if only this database had been restored. Otherwise it
     *     is suspended, which is the default. An incident is opened in either case
     */
    record ChooseOnLoss(ResourceName resource, boolean workGoesOn) implements OperatorCommand {}

    /**
     * Takes a lock away from its holders, with everything else that was claimed together with it. Transactions that are
     * being committed keep it until they are finished, and so do joined ones until they are decided.
     *
     * @param token the highest that the operator saw: a later holder keeps the lock, even if this command comes again
     */
    record ReleaseLock(LockName lock, long token) implements OperatorCommand {}

    /**
     * Removes a database or queue that is gone for good, so that nobody waits for its scans any more. Refused while a
     * living session is or was an agent of it, and while anything is left to be settled there.
     *
     * @param settled whether a person has settled what is left: its branches then count as finished, its incidents as
     *     closed
     */
    record RemoveResource(ResourceName resource, boolean settled) implements OperatorCommand {}

    /**
     * Removes a service instance of any protocol. Void if it is gone.
     *
     * @param registeredMs as the operator saw it: a later registration stays, even if this command comes again
     */
    record RemoveInstance(InstanceKey instance, long registeredMs) implements OperatorCommand {}

    /**
     * Notes for the audit what an operator did outside of the ledger, such as a change of members or a backup. Changes
     * nothing else.
     *
     * @param what the deed as the command line names it: {@code member add}. No enum, so that a later release may note
     *     other deeds without a new version of the ledger
     * @param subject what it was done to
     * @param done false if it was refused, or failed
     * @param outcome what came of it
     */
    record Note(String what, String subject, boolean done, String outcome) implements OperatorCommand {

        /** Characters in the action of an audit record. */
        public static final int WHAT_LENGTH_MAX = 50;
        /** Characters in the subject of an audit record. */
        public static final int SUBJECT_LENGTH_MAX = 300;
        /** Characters in the result of an audit record. */
        public static final int OUTCOME_LENGTH_MAX = 500;

        public Note {
            if (what.isBlank()) {
                throw new IllegalArgumentException("an audit record must name its action");
            }
            if (what.length() > WHAT_LENGTH_MAX
                    || subject.length() > SUBJECT_LENGTH_MAX
                    || outcome.length() > OUTCOME_LENGTH_MAX) {
                throw new IllegalArgumentException("an audit record is too long: action " + what.length() + " of "
                        + WHAT_LENGTH_MAX + ", subject " + subject.length() + " of " + SUBJECT_LENGTH_MAX
                        + ", outcome " + outcome.length() + " of " + OUTCOME_LENGTH_MAX + " characters");
            }
        }

        /** Creates a note of any words, cut to their limits. */
        public static Note of(String what, String subject, boolean done, String outcome) {
            return new Note(
                    cut(what, WHAT_LENGTH_MAX),
                    cut(subject, SUBJECT_LENGTH_MAX),
                    done,
                    cut(outcome, OUTCOME_LENGTH_MAX));
        }

        private static String cut(String text, int lengthMax) {
            return text.length() <= lengthMax ? text : text.substring(0, lengthMax);
        }
    }

    /** What an operator says was restored. It decides what becomes of the branches that are held in a restored database. */
    enum RestoreScope {
        /** The other databases have all committed transactions, so the held branches are committed. */
        ONLY_THIS_DATABASE,
        /** Other databases may lack their part of a held transaction, so an operator decides each one. */
        SEVERAL_DATABASES
    }
}

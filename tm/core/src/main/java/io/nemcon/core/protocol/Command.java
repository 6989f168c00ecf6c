package io.nemcon.core.protocol;

import io.nemcon.core.id.ForeignText;
import io.nemcon.core.id.FreeName;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.SessionId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A command in an entry of the log. Its time and term are those of the {@link Entry}. */
public sealed interface Command {

    /** Returns its name for messages. */
    default String name() {
        return getClass().getSimpleName();
    }

    /** Forms the group: the first command of its life. Void if the group is already formed. */
    record FormGroup(GroupId group, int incarnation) implements Command {}

    /**
     * Begins a leader's term. Once it is applied, the leader knows every session and may grant leases. Instances with a
     * ttl get a full one from here, for nobody could renew them while nobody led; so a leader that was paused for long
     * writes it again.
     */
    record LeaderStarted() implements Command {}

    /**
     * Opens a session, or answers with the one that the same key opened and that is still alive.
     *
     * @param keyHigh with {@code keyLow} a random key of the client, so that a repeat opens no second session. It is a
     *     secret; see {@code JoinSecret}
     * @param credential the name of the client's credential, which the node fills in; empty for the shared one
     */
    record OpenSession(long keyHigh, long keyLow, SessionKind kind, String name, int ttlMs, String credential)
            implements Command {

        /** Characters in the name of a client. */
        public static final int NAME_LENGTH_MAX = 128;

        public OpenSession {
            if (name.length() > NAME_LENGTH_MAX) {
                throw new IllegalArgumentException(
                        "the session name has " + name.length() + " characters, but the limit is " + NAME_LENGTH_MAX);
            }
        }

        /** Creates the command as a client sends it, without a credential. */
        public OpenSession(long keyHigh, long keyLow, SessionKind kind, String name, int ttlMs) {
            this(keyHigh, keyLow, kind, name, ttlMs, "");
        }

        /** Leaves out the key, which is a secret. */
        @Override
        public String toString() {
            return "OpenSession[kind=" + kind + ", name=" + name + ", ttlMs=" + ttlMs + ", credential=" + credential
                    + "]";
        }
    }

    /**
     * Ends a session and with it its undecided transactions.
     *
     * @param proposerTerm for EXPIRED: the term of the leader whose lease ran out; void when the entry is of another
     *     term
     */
    record EndSession(SessionId session, EndReason reason, long proposerTerm) implements Command {
        public EndSession {
            if (reason == EndReason.GROUP_RESTORED) {
                throw new IllegalArgumentException("a command can't end a session with the reason " + reason);
            }
        }
    }

    /** Carries a request of a session. */
    record FromSession(RequestHeader header, SessionCommand body) implements Command {
        @Override
        public String name() {
            return body.getClass().getSimpleName();
        }
    }

    /**
     * Carries an operator's command. It has no session: the same words by the same person are a repeat, and change
     * nothing.
     *
     * @param who one line of text, as the person or a tool gave it
     * @param why one line of text, too
     */
    record FromOperator(String who, String why, OperatorCommand body) implements Command {

        /** Characters in the name of an operator. */
        public static final int WHO_LENGTH_MAX = 100;
        /** Characters in the reason that an operator gives. */
        public static final int WHY_LENGTH_MAX = 500;

        /** Stands for the person where a client of the first releases changed the members: it gives no name. */
        public static final String UNNAMED = "(not named by an older client)";

        /** Stands for the reason where none was given, and none is asked for. */
        public static final String NO_REASON = "(none given)";

        public FromOperator {
            requirePerson(who, why);
        }

        @Override
        public String name() {
            return body.getClass().getSimpleName();
        }

        /** @throws IllegalArgumentException if the name or the reason is empty, too long, or not one line */
        public static void requirePerson(String who, String why) {
            requireLine("name of the operator", who, WHO_LENGTH_MAX);
            requireLine("reason", why, WHY_LENGTH_MAX);
        }

        private static void requireLine(String what, String text, int lengthMax) {
            if (text.isBlank()) {
                throw new IllegalArgumentException("the " + what + " is empty");
            }
            if (text.length() > lengthMax) {
                throw new IllegalArgumentException(
                        "the " + what + " has " + text.length() + " characters, but the limit is " + lengthMax);
            }
            if (FreeName.hasControlCharacter(text)) {
                throw new IllegalArgumentException("the " + what + " is not one line of text");
            }
        }
    }

    /**
     * Forgets the sessions that ended longer ago than the retention time, by the time of the entry, and whose resources
     * were all scanned since.
     */
    record ForgetExpired(long retentionMs) implements Command {}

    /** Frees locks that were reserved after their session expired, where the delay is over by the time of the entry. */
    record EndLockDelays() implements Command {}

    /**
     * Ends instances that were not renewed for their ttl, and some of the suspect ones, where that is due by the time
     * of the entry. Void if none is due.
     */
    record ExpireInstances() implements Command {}

    /**
     * Removes foreign instances, and then adds or replaces others. A foreign instance was registered through another
     * protocol than Nemcon's own. It stays until the leader removes it with this command.
     *
     * @param documents for each instance that is put, what its protocol knows of it beyond the {@link Instance}. The
     *     ledger stores that without reading it. Empty unless the source {@linkplain Source#hasDocuments has documents}
     * @param expired like {@code removed}, for instances that were not heard of. Empty for the same sources
     */
    record UpdateForeign(
            Source source,
            List<Instance> put,
            List<String> documents,
            List<InstanceKey> removed,
            List<InstanceKey> expired)
            implements Command {
        /** Characters in the document of a foreign instance. */
        static final int DOCUMENT_LENGTH_MAX = 1024 * 1024;

        /** A longer document needs {@link LedgerVersions#WITH_LARGE_SITES}. */
        static final int SHORT_DOCUMENT_LENGTH = 16 * 1024;

        /** Foreign service instances that one command adds, changes or removes. */
        public static final int CHANGES_MAX = 1_000;

        /** The protocol through which an instance was registered. The order is part of the log and of snapshots. */
        public enum Source {
            ZOOKEEPER,
            EUREKA,
            CONSUL;

            /** Whether the ledger is the only store of this protocol. ZooKeeper's clients have the tree instead. */
            public boolean hasDocuments() {
                return this != ZOOKEEPER;
            }

            /**
             * Returns the id that its instances have in place of a session's. No session gets it, because the first
             * entry already gives out higher ones, and clients of every release can decode it.
             */
            public SessionId session() {
                return new SessionId(ordinal() + 1L);
            }

            /** Returns the source that this id stands for; null if it is that of a real session. */
            public static @Nullable Source of(SessionId session) {
                Source[] all = values();
                return session.index() <= all.length ? all[(int) session.index() - 1] : null;
            }
        }

        /** Creates an update for a source without documents. */
        public UpdateForeign(Source source, List<Instance> put, List<InstanceKey> removed) {
            this(source, put, List.of(), removed, List.of());
        }

        public UpdateForeign {
            put = List.copyOf(put);
            documents = List.copyOf(documents);
            removed = List.copyOf(removed);
            expired = List.copyOf(expired);
            int changes = put.size() + removed.size() + expired.size();
            if (changes > CHANGES_MAX) {
                throw new IllegalArgumentException(
                        "an update of foreign instances has " + changes + " changes, but the limit is " + CHANGES_MAX);
            }
            if (source.hasDocuments() ? documents.size() != put.size() : !documents.isEmpty() || !expired.isEmpty()) {
                throw new IllegalArgumentException("the documents of an update do not fit its source " + source);
            }
            if (documents.stream()
                    .anyMatch(text -> text.length() > DOCUMENT_LENGTH_MAX || !ForeignText.isWhole(text))) {
                throw new IllegalArgumentException(
                        "the document of a foreign instance is not valid Unicode, or has more than "
                                + DOCUMENT_LENGTH_MAX + " characters");
            }
            if (put.stream().anyMatch(instance -> instance.life() == Life.TTL)) {
                throw new IllegalArgumentException("a foreign instance can't have a ttl: only its source removes it");
            }
        }
    }

    /** Puts a version of the ledger in force, see {@link LedgerVersions}. Void if it, or a later one, is in force. */
    record RaiseVersion(int version) implements Command {}

    /** Has every replica note the hash of its state at this entry. */
    record NoteHash() implements Command {}

    /** Compares the hash that the leader noted at an earlier entry: a replica that noted another one stops. */
    record CompareHash(long atIndex, long hash) implements Command {}
}

package io.nemcon.core.ledger;

import io.nemcon.core.protocol.Command.UpdateForeign.Source;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The memory that a ledger takes, by the estimates of {@link Footprint}. The time to measure it grows with the sessions
 * and the resources, but not with the locks, instances, transactions or incidents. Immutable.
 *
 * @param byOwner bytes by the owner's name, as messages show it. An owner is a credential, or the clients of another
 *     protocol. Transactions, incidents and records have none
 */
public record LedgerUsage(Map<StateKind, Long> byKind, Map<String, Long> byOwner) {

    public LedgerUsage {
        byKind = Collections.unmodifiableMap(new TreeMap<>(byKind));
        byOwner = Collections.unmodifiableMap(new TreeMap<>(byOwner));
    }

    public static LedgerUsage of(Ledger ledger) {
        Map<StateKind, Long> byKind = new EnumMap<>(StateKind.class);
        Map<String, Long> byCredential = new TreeMap<>();
        for (Session session : ledger.sessions.all()) {
            long own = session.bytes();
            long locks = ledger.locks.bytesOf(session.id);
            // Snapshots and backups share the outcomes with the ledger, so these need less room beside them.
            long outcomes = session.outcomeBytes() / 2;
            byKind.merge(StateKind.SESSIONS, own, Long::sum);
            byKind.merge(StateKind.OUTCOMES, outcomes, Long::sum);
            byCredential.merge(
                    session.credential, own + locks + outcomes + ledger.registry.bytesOf(session.id), Long::sum);
        }
        byKind.put(StateKind.LOCKS, ledger.locks.bytes());
        byKind.put(StateKind.INSTANCES, ledger.registry.bytes());
        byKind.put(StateKind.TRANSACTIONS, transactionBytes(ledger));
        byKind.put(StateKind.INCIDENTS, ledger.incidents.openBytes());
        byKind.put(StateKind.RECORDS, recordBytes(ledger));

        Map<String, Long> byOwner = new TreeMap<>();
        byCredential.forEach((credential, bytes) -> byOwner.put(ownerOf(credential), bytes));
        for (Source source : Source.values()) {
            byOwner.put(ownerOf(source), ledger.registry.bytesOf(source.session()));
        }
        return new LedgerUsage(byKind, byOwner);
    }

    private static long transactionBytes(Ledger ledger) {
        long others = (long) ledger.joins.size()
                + ledger.announcements.size()
                + ledger.settlements.size()
                + ledger.searches.size();
        return ledger.transactions.bytes() + others * (Footprint.TRANSACTION + 2 * Footprint.BRANCH);
    }

    private static long recordBytes(Ledger ledger) {
        long bytes = ledger.incidents.closedBytes()
                + ((long) ledger.audit.all().size() + ledger.resolutions.size()) * Footprint.RECORD;
        for (Resources.Resource resource : ledger.resources.all()) {
            bytes +=
                    Footprint.RESOURCE + (long) (resource.words.size() + resource.reportsOwed.size()) * Footprint.ENTRY;
        }
        return bytes;
    }

    /** Returns the owner of the state that the clients of this protocol have. */
    public static String ownerOf(Source source) {
        return switch (source) {
            case ZOOKEEPER -> "the ZooKeeper port";
            case EUREKA -> "the Eureka port";
            case CONSUL -> "the Consul port";
        };
    }

    static String ownerOf(String credential) {
        return credential.isEmpty() ? "the shared credential" : "the credential '" + credential + "'";
    }

    public long bytes() {
        return byKind.values().stream().mapToLong(Long::longValue).sum();
    }
}

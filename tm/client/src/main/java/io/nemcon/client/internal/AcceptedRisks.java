package io.nemcon.client.internal;

import io.nemcon.client.risk.RiskKind;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** The risks that a configuration accepts. Each entry is an id, or {@code id:subject}. Immutable. */
final class AcceptedRisks {
    private final Set<String> entries;

    AcceptedRisks(Collection<String> entries) {
        this.entries = Set.copyOf(entries);
    }

    /** Returns the ids that this release does not have. Their entries accept nothing. */
    List<String> unknownIds() {
        return entries.stream()
                .map(entry -> entry.split(":", 2)[0])
                .filter(id -> RiskKind.withId(id).isEmpty())
                .distinct()
                .sorted()
                .toList();
    }

    /** A subject that has parts, such as {@code host:port} or {@code resource:table}, is accepted by its first ones. */
    boolean contains(RiskKind kind, String subject) {
        String key = kind.id() + ":" + subject;
        for (int end = key.length(); end > 0; end = key.lastIndexOf(':', end - 1)) {
            if (entries.contains(key.substring(0, end))) {
                return true;
            }
        }
        return false;
    }
}

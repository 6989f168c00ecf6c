package io.nemcon.client.internal;

import io.nemcon.client.risk.RiskKind;
import java.util.Collection;
import java.util.Set;

/** The risks that a configuration accepts. Each entry is an id, or {@code id:subject}. Immutable. */
public final class AcceptedRisks {
    private final Set<String> entries;

    AcceptedRisks(Collection<String> entries) {
        this.entries = Set.copyOf(entries);
    }

    /** Throws {@link IllegalArgumentException} if an entry does not begin with a known id. */
    public static void requireKnownIds(Collection<String> entries) {
        for (String entry : entries) {
            String id = entry.split(":", 2)[0];
            if (RiskKind.withId(id).isEmpty()) {
                throw new IllegalArgumentException("the accepted risks name '" + id
                        + "', which is not the id of a risk; docs/reference/risks.md lists the ids");
            }
        }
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

package io.nemcon.agent.outbox;

import io.nemcon.client.outbox.internal.OwnerTag;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The rows of an outbox table that one delivery takes. Immutable.
 *
 * <ul>
 *   <li>Those of its owners. An owner that is a resource's name includes all senders there that have no delivery.
 *   <li>If its owner is an application's, those that name only the resource, as earlier releases write them.
 *   <li>Those without an owner, if it adopts them.
 * </ul>
 */
final class OwnedRows {

    private final Set<String> owners = new TreeSet<>();
    private final Set<String> literals = new TreeSet<>();

    OwnedRows(String owner, Collection<String> otherOwners, boolean adopts) {
        owners.add(owner);
        owners.addAll(otherOwners);
        owners.forEach(this::addTagsOf);
        addTagsOf(OwnerTag.withoutApplication(owner));
        if (adopts) {
            literals.add(OwnerTag.NONE.literal());
        }
    }

    private void addTagsOf(String owner) {
        literals.add(new OwnerTag(owner, true).literal());
        literals.add(new OwnerTag(owner, false).literal());
    }

    /** Returns an SQL condition on the table with this alias. */
    String sql(String alias) {
        String headers = alias + ".headers";
        String senders = owners.stream()
                .filter(owner -> owner.equals(OwnerTag.withoutApplication(owner)))
                .map(resource -> " OR " + new OwnerTag(resource, false).beginsSql(headers))
                .collect(Collectors.joining());
        return "(" + OwnerTag.sql(headers) + " IN (" + String.join(", ", literals) + ")" + senders + ")";
    }
}

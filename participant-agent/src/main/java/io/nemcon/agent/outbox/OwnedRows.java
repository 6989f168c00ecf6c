package io.nemcon.agent.outbox;

import io.nemcon.client.outbox.internal.OwnerTag;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rows of an outbox table that one delivery reads. Immutable.
 *
 * @param owners the owners that it delivers for; not empty
 * @param adopts whether it also reads the rows that are not exclusive to another owner
 * @param claimed senders whose rows it does not adopt, because they have a delivery of their own
 */
record OwnedRows(Set<String> owners, boolean adopts, Set<String> claimed) {

    /** Returns an SQL condition on the table with this alias. */
    String sql(String alias) {
        String headers = alias + ".headers";
        String owned =
                OwnerTag.sql(headers) + " IN " + literals(Stream.concat(tags(owners, true), tags(owners, false)));
        if (!adopts) {
            return "(" + owned + ")";
        }
        String unclaimed =
                claimed.isEmpty() ? "" : " AND " + OwnerTag.sql(headers) + " NOT IN " + literals(tags(claimed, false));
        return "(" + owned + " OR (NOT (" + OwnerTag.isExclusiveSql(headers) + ")" + unclaimed + "))";
    }

    private static Stream<OwnerTag> tags(Collection<String> names, boolean exclusive) {
        return names.stream().map(name -> new OwnerTag(name, exclusive));
    }

    private static String literals(Stream<OwnerTag> tags) {
        return tags.map(OwnerTag::literal).sorted().collect(Collectors.joining(", ", "(", ")"));
    }
}

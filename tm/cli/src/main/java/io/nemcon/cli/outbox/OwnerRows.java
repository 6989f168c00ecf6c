package io.nemcon.cli.outbox;

import io.nemcon.client.outbox.internal.OwnerTag;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** SQL conditions that select the rows of an owner. */
final class OwnerRows {

    private OwnerRows() {}

    /**
     * Returns the tags that an owner's rows may have.
     *
     * @throws IllegalArgumentException if the name is not valid
     */
    static List<OwnerTag> tags(String owner) {
        return List.of(new OwnerTag(owner, true), new OwnerTag(owner, false));
    }

    /** @param owner null for all rows */
    static String of(@Nullable String owner) {
        return owner == null ? "1 = 1" : with(tags(owner));
    }

    static String with(List<OwnerTag> tags) {
        return OwnerTag.sql("headers") + " IN "
                + tags.stream().map(OwnerTag::literal).collect(Collectors.joining(", ", "(", ")"));
    }
}

package io.nemcon.agent.outbox;

import io.nemcon.client.outbox.internal.OwnerTag;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings of an {@link OutboxDelivery}. Each method returns a changed copy, and throws an
 * {@link IllegalArgumentException} for a value that is out of range. Immutable.
 *
 * <pre>{@code
 * OutboxDelivery.start(nemcon, "orders", orders, target, OutboxSettings.defaults().concurrency(32));
 * }</pre>
 */
public final class OutboxSettings {

    /** The highest {@link #concurrency(int) concurrency}. */
    public static final int CONCURRENCY_MAX = 128;

    /** The maximum number of {@link #otherOwners(Collection) other owners}. */
    public static final int OTHER_OWNERS_MAX = 100;

    private static final OutboxSettings DEFAULTS = new OutboxSettings(1, null, List.of(), true);

    private final int concurrency;
    private final @Nullable String owner;
    private final List<String> otherOwners;
    private final boolean adopt;

    private OutboxSettings(int concurrency, @Nullable String owner, List<String> otherOwners, boolean adopt) {
        this.concurrency = concurrency;
        this.owner = owner;
        this.otherOwners = otherOwners;
        this.adopt = adopt;
    }

    /** Returns the default settings. */
    public static OutboxSettings defaults() {
        return DEFAULTS;
    }

    /**
     * Sets how many threads call the target at once, 1 to 128. Messages with the same topic and key are still delivered
     * one after another. Above 1 the target has to be thread-safe. Default: 1.
     */
    public OutboxSettings concurrency(int threads) {
        if (threads < 1 || threads > CONCURRENCY_MAX) {
            throw new IllegalArgumentException("the concurrency of an outbox must be between 1 and " + CONCURRENCY_MAX
                    + " (CONCURRENCY_MAX), but is " + threads);
        }
        return new OutboxSettings(threads, owner, otherOwners, adopt);
    }

    /**
     * Sets whose messages are delivered. This client's messages to the database get that owner once the delivery has
     * started. Default: {@code APPLICATION@RESOURCE}, and in a standalone agent the resource name.
     */
    public OutboxSettings owner(String name) {
        return new OutboxSettings(concurrency, OwnerTag.requireName(name), otherOwners, adopt);
    }

    /** Sets further owners whose messages are delivered, such as that of the application's former name. Default: none. */
    public OutboxSettings otherOwners(Collection<String> names) {
        if (names.size() > OTHER_OWNERS_MAX) {
            throw new IllegalArgumentException("an outbox can have at most " + OTHER_OWNERS_MAX
                    + " other owners (OTHER_OWNERS_MAX), but has " + names.size());
        }
        return new OutboxSettings(
                concurrency, owner, names.stream().map(OwnerTag::requireName).toList(), adopt);
    }

    /** Sets whether messages without an owner are delivered. Default: true. */
    public OutboxSettings adopt(boolean unclaimed) {
        return new OutboxSettings(concurrency, owner, otherOwners, unclaimed);
    }

    int threads() {
        return concurrency;
    }

    String ownerOr(String byDefault) {
        return owner == null ? byDefault : owner;
    }

    List<String> otherOwnerNames() {
        return otherOwners;
    }

    boolean adopts() {
        return adopt;
    }

    @Override
    public String toString() {
        return "OutboxSettings[concurrency=" + concurrency + ", owner=" + owner + ", otherOwners=" + otherOwners
                + ", adopt=" + adopt + "]";
    }
}

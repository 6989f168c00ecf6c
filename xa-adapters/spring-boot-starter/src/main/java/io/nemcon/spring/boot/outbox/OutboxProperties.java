package io.nemcon.spring.boot.outbox;

import io.nemcon.agent.outbox.OutboxSettings;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * The properties that apply to the outboxes of all the application's databases. Immutable.
 *
 * @param owner null if each database's messages belong to its default owner
 */
record OutboxProperties(@Nullable String owner, OutboxSettings settings) {

    private static final String PREFIX = "nemcon.outbox.";

    /** @throws IllegalArgumentException if a value is out of range; the message names its property */
    static OutboxProperties of(Environment environment) {
        Binder binder = Binder.get(environment);
        OutboxSettings settings = OutboxSettings.defaults();
        settings = apply(binder, "concurrency", Bindable.of(Integer.class), settings, settings::concurrency);
        settings = apply(binder, "owner", Bindable.of(String.class), settings, settings::owner);
        settings = apply(binder, "other-owners", Bindable.listOf(String.class), settings, settings::otherOwners);
        settings = apply(binder, "adopt", Bindable.of(Boolean.class), settings, settings::adopt);
        return new OutboxProperties(environment.getProperty(PREFIX + "owner"), settings);
    }

    private static <T> OutboxSettings apply(
            Binder binder,
            String name,
            Bindable<T> type,
            OutboxSettings unchanged,
            Function<T, OutboxSettings> setter) {
        T value = binder.bind(PREFIX + name, type).orElse(null);
        try {
            return value == null ? unchanged : setter.apply(value);
        } catch (IllegalArgumentException refused) {
            throw new IllegalArgumentException(PREFIX + name + ": " + refused.getMessage(), refused);
        }
    }
}

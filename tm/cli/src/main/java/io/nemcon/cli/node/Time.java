package io.nemcon.cli.node;

import io.nemcon.wire.config.DurationText;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts an option's value to a duration: {@code 10s} as in configuration files, or a number of milliseconds. */
public final class Time implements ITypeConverter<Duration> {

    @Override
    public Duration convert(String text) {
        Duration time;
        try {
            time = DurationText.parseOrMillis(text);
        } catch (IllegalArgumentException bad) {
            throw new TypeConversionException(
                    "'" + text + "': " + bad.getMessage() + "; a number without a unit means" + " milliseconds");
        }
        if (time.isZero()) {
            throw new TypeConversionException("'" + text + "': the duration must be at least 1 ms");
        }
        return time;
    }
}

package io.nemcon.cli.context;

import io.nemcon.cli.task.CommandAnswer;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.config.DurationText;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The text of a setting, and who gave it. Its methods throw an {@link IllegalArgumentException} for a text that can't
 * be used, with a message for the user.
 *
 * @param source where it is from, for messages: an option, a variable or a context
 * @param folder where relative paths start
 */
record UserValue(GroupKey key, String text, String source, Path folder) {

    private static final String HOME = "~/";

    List<WireEndpoint> endpoints() {
        List<WireEndpoint> endpoints = new ArrayList<>();
        for (String one : text.split(",", -1)) {
            try {
                endpoints.add(WireEndpoint.parse(one.trim()));
            } catch (IllegalArgumentException bad) {
                throw refused(bad);
            }
        }
        return endpoints;
    }

    Path path() {
        try {
            return text.startsWith(HOME)
                    ? Path.of(System.getProperty("user.home"), text.substring(HOME.length()))
                    : folder.resolve(text);
        } catch (InvalidPathException bad) {
            throw refused(bad);
        }
    }

    Duration duration() {
        Duration time;
        try {
            time = DurationText.parseOrMillis(text);
        } catch (IllegalArgumentException bad) {
            throw refused(new IllegalArgumentException(
                    bad.getMessage() + "; a number without a unit means" + " milliseconds", bad));
        }
        if (time.isZero()) {
            throw refused(new IllegalArgumentException("the duration must be at least 1 ms"));
        }
        return time;
    }

    CommandAnswer.Output output() {
        return Arrays.stream(CommandAnswer.Output.values())
                .filter(one -> one.name().equals(text))
                .findFirst()
                .orElseThrow(() -> refused(new IllegalArgumentException("the value must be "
                        + Arrays.stream(CommandAnswer.Output.values())
                                .map(Enum::name)
                                .collect(Collectors.joining(" or ")))));
    }

    IllegalArgumentException refused(IllegalArgumentException why) {
        return new IllegalArgumentException(source + " " + text + ": " + why.getMessage(), why);
    }
}

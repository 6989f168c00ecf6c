package io.nemcon.agent;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a database without transaction numbers: by where it is, and by a random number that it keeps. Either is
 * enough to know it again. The place stays when its tables are dropped, and the number when it is moved.
 *
 * @param number null as long as it keeps none
 */
public record NumberedPlace(String place, @Nullable Long number) {

    private static final Pattern WORDS = Pattern.compile("(.*?)(?:, number ([0-9]{1,18}))?", Pattern.DOTALL);

    /** What a database in undo mode adds to its place. */
    private static final Pattern UNDO_LOG = Pattern.compile(", undo log [0-9a-f-]+");

    private static final int PLACE_LENGTH_MAX = 170;

    /** Shortens a long place at its beginning: databases differ at the end. */
    public NumberedPlace {
        place = place.substring(Math.max(0, place.length() - PLACE_LENGTH_MAX));
    }

    /** Reads what {@link #words} returned. */
    public static NumberedPlace parse(String message) {
        Matcher matcher = WORDS.matcher(message);
        String number = matcher.matches() ? matcher.group(2) : null;
        return number == null
                ? new NumberedPlace(message, null)
                : new NumberedPlace(matcher.group(1), Long.valueOf(number));
    }

    /** The identity as text, as the group keeps it and people read it. */
    public String words() {
        return number == null ? place : place + ", number " + number;
    }

    /** Whether the database that was known before, in these words, is this one. It may have been in undo mode. */
    public boolean succeeds(String before) {
        NumberedPlace known = parse(UNDO_LOG.matcher(before).replaceFirst(""));
        return known.place.equalsIgnoreCase(place) || number != null && number.equals(known.number);
    }
}

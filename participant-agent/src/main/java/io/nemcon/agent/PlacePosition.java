package io.nemcon.agent;

import org.jspecify.annotations.Nullable;

/** Identifies a database that has no transaction numbers, by its {@link NumberedPlace}. For one check. */
public final class PlacePosition<X extends Exception> implements Position<X> {

    /** Asks the database; returns null if it has nothing to be identified by. */
    @FunctionalInterface
    public interface Question<X extends Exception> {
        @Nullable
        NumberedPlace ask() throws X;
    }

    private final Question<X> question;
    private @Nullable NumberedPlace told;
    private boolean asked;

    public PlacePosition(Question<X> question) {
        this.question = question;
    }

    private @Nullable NumberedPlace place() throws X {
        if (!asked) {
            told = question.ask();
            asked = true;
        }
        return told;
    }

    @Override
    public boolean isNumbered() {
        return false;
    }

    @Override
    public long take() {
        throw new UnsupportedOperationException(
                "this database has no transaction numbers by which a restore could be detected");
    }

    @Override
    public String database() throws X {
        NumberedPlace place = place();
        return place == null ? "" : place.words();
    }

    @Override
    public boolean isLasting() throws X {
        NumberedPlace place = place();
        return place != null && place.number() != null;
    }

    @Override
    public boolean succeeds(String before) throws X {
        NumberedPlace place = place();
        return place != null && place.succeeds(before);
    }
}

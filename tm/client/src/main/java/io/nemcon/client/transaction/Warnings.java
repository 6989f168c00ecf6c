package io.nemcon.client.transaction;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Remembers which warnings a client has logged, so that each is logged once. Thread-safe. */
public final class Warnings {

    private static final int REMEMBERED_MAX = 1_000;

    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    public boolean isFirstOccurrence(String subject) {
        if (logged.size() >= REMEMBERED_MAX) {
            logged.clear();
        }
        return logged.add(subject);
    }
}

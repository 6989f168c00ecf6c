package io.nemcon.frameworks.contract;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** A row of the table {@code entry}. */
@Entity
public class Entry {

    @Id
    int id;

    public static Entry of(int id) {
        Entry entry = new Entry();
        entry.id = id;
        return entry;
    }
}

package io.nemcon.boot.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;

/** A row of the first database. */
@Entity
class ItemOrdered {

    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    private Long id;

    private int item;

    protected ItemOrdered() {}

    ItemOrdered(int item) {
        this.item = item;
    }
}

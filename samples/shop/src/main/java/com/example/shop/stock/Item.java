package com.example.shop.stock;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Version;

@Entity
public class Item {
    @Id
    private String name;

    private int pieces;

    @Version
    private long version;

    protected Item() {}

    public int pieces() {
        return pieces;
    }

    /** The table's check constraint refuses a negative number when the transaction commits. */
    public void take(int count) {
        pieces -= count;
    }
}

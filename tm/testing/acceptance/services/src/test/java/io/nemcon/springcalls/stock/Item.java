package io.nemcon.springcalls.stock;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;

@Entity
public class Item {

    @Id
    int id;

    @Column(unique = true)
    String name;

    int pieces;

    protected Item() {}

    Item(int id, String name, int pieces) {
        this.id = id;
        this.name = name;
        this.pieces = pieces;
    }
}

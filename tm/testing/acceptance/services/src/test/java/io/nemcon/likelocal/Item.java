package io.nemcon.likelocal;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** A row that belongs to one service. */
@Entity
class Item {

    @Id
    String id = "";

    int pieces;
}

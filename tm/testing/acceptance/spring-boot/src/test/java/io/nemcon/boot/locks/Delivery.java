package io.nemcon.boot.locks;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.Version;

@Entity
public class Delivery {

    @Id
    int id;

    @Version
    int version;

    int pieces;

    @ManyToOne
    Stock stock;
}

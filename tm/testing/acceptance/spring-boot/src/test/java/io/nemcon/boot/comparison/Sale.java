package io.nemcon.boot.comparison;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Version;

@Entity
public class Sale {

    @Id
    int id;

    @Version
    int version;

    int price;

    Sale() {}

    Sale(int id) {
        this.id = id;
    }
}

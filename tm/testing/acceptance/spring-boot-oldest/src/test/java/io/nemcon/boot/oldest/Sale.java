package io.nemcon.boot.oldest;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

@Entity
@Table(name = "sale")
public class Sale {
    @Id
    int id;

    int price;

    public Sale() {}

    Sale(int id) {
        this.id = id;
    }
}

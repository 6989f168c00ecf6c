package io.nemcon.boot.locks;

import jakarta.persistence.CascadeType;
import jakarta.persistence.CollectionTable;
import jakarta.persistence.Column;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.OneToMany;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

@Entity
public class Stock {

    @Embeddable
    record Place(String shelf, BigDecimal height) {}

    @Id
    int id;

    int pieces;
    String note;

    @Embedded
    Place place;

    @OneToMany(mappedBy = "stock", cascade = CascadeType.ALL)
    List<Delivery> deliveries = new ArrayList<>();

    @ElementCollection
    @CollectionTable(name = "tag", joinColumns = @JoinColumn(name = "stock_id"))
    @Column(name = "name")
    Set<String> tags = new HashSet<>();
}

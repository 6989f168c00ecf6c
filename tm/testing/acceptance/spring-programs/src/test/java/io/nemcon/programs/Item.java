package io.nemcon.programs;

import jakarta.persistence.CollectionTable;
import jakarta.persistence.Column;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.Version;
import java.util.ArrayList;
import java.util.List;

@Entity
public class Item {

    @Id
    int id;

    @Version
    int version;

    /** The id of the step that has written it last. */
    int stamp;

    @ElementCollection
    @CollectionTable(name = "tag", joinColumns = @JoinColumn(name = "item"))
    @Column(name = "name")
    List<String> tags = new ArrayList<>();

    Item() {}

    Item(int id) {
        this.id = id;
        this.stamp = id;
    }
}

package io.nemcon.springkafka;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;

/** The row that a listener writes for a record. The table refuses the input "invalid". */
@Entity
public class Done {

    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    Integer id;

    String listener;
    String input;

    protected Done() {}

    Done(String listener, String input) {
        this.listener = listener;
        this.input = input;
    }
}

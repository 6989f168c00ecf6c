package com.example.shop.orders;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;

@Entity
public class Purchase {
    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    private Long id;

    private String customer;
    private String item;
    private int pieces;

    protected Purchase() {}

    public Purchase(String customer, String item, int pieces) {
        this.customer = customer;
        this.item = item;
        this.pieces = pieces;
    }
}

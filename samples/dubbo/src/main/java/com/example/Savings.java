package com.example;

/** The Dubbo service: a savings account in the provider's database. */
public interface Savings {
    /** Adds an amount to the account, and returns the Dubbo port of the provider that did so. */
    int deposit(int amount);

    int balance();
}

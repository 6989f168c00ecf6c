package io.nemcon.seata.service;

import java.util.concurrent.ThreadLocalRandom;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Transactional;

/** The accounts in the database of one service. */
@Repository
public class Accounts {

    /** The number of accounts in each database. Their ids begin with 1. */
    public static final int COUNT = 10_000;

    private final JdbcTemplate database;

    Accounts(JdbcTemplate database) {
        this.database = database;
    }

    @Transactional
    public void addToRandomAccount(long amount) {
        int account = 1 + ThreadLocalRandom.current().nextInt(COUNT);
        database.update("UPDATE account SET balance = balance + ? WHERE id = ?", amount, account);
    }

    @Transactional
    public String readRandomAccount() {
        int account = 1 + ThreadLocalRandom.current().nextInt(COUNT);
        return String.valueOf(database.queryForObject("SELECT balance FROM account WHERE id = ?", Long.class, account));
    }
}

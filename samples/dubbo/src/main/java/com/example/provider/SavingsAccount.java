package com.example.provider;

import com.example.Savings;
import org.apache.dubbo.config.annotation.DubboService;
import org.apache.dubbo.rpc.RpcContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** Does its work in the transaction of the consumer that calls it. */
@DubboService
@Transactional
public class SavingsAccount implements Savings {
    private final JdbcTemplate database;

    SavingsAccount(JdbcTemplate database) {
        this.database = database;
    }

    @Override
    public int deposit(int amount) {
        database.update("INSERT INTO deposit (amount) VALUES (?)", amount);
        database.update("UPDATE account SET balance = balance + ?", amount);
        return RpcContext.getServiceContext().getLocalPort();
    }

    @Override
    public int balance() {
        return database.queryForObject("SELECT balance FROM account", Integer.class);
    }
}

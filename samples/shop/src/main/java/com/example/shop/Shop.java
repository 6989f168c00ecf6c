package com.example.shop;

import com.example.shop.orders.Purchase;
import com.example.shop.orders.PurchaseRepository;
import com.example.shop.stock.Item;
import com.example.shop.stock.ItemRepository;
import io.nemcon.client.Nemcon;
import io.nemcon.client.outbox.Outbox;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class Shop {
    private final PurchaseRepository purchases;
    private final ItemRepository items;
    private final Outbox outbox;

    Shop(PurchaseRepository purchases, ItemRepository items, Nemcon nemcon, @Qualifier("orders") DataSource orders) {
        this.purchases = purchases;
        this.items = items;
        this.outbox = nemcon.outbox(orders);
    }

    /** Saves the purchase, sends its confirmation and takes the pieces from the stock, or does none of these. */
    @Transactional(rollbackFor = SQLException.class)
    public void order(String customer, String item, int pieces) throws SQLException {
        purchases.save(new Purchase(customer, item, pieces));
        outbox.send("confirmations", customer, "you have ordered " + pieces + " of " + item);
        items.findById(item).orElseThrow().take(pieces);
    }

    @Transactional(readOnly = true)
    public String state() {
        int pieces = items.findAll().stream().mapToInt(Item::pieces).sum();
        return "purchases: " + purchases.count() + ", pieces in stock: " + pieces;
    }
}

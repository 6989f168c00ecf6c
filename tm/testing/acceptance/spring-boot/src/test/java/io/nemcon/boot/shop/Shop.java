package io.nemcon.boot.shop;

import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Writes to one database by JPA and to the other by SQL: both, or neither. */
@Service
class Shop {

    private final OrderedItems orders;
    private final JdbcTemplate stock;

    Shop(OrderedItems orders, @Qualifier("stock") DataSource stock) {
        this.orders = orders;
        this.stock = new JdbcTemplate(stock);
    }

    @Transactional
    public void order(int item) {
        orders.save(new ItemOrdered(item));
        stock.update("UPDATE item SET pieces = pieces - 1 WHERE id = ?", item);
    }
}

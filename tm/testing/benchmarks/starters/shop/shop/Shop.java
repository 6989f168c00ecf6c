package shop;

import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Changes two databases, or neither. */
@Service
public class Shop {

    private final JdbcTemplate orders;
    private final JdbcTemplate stock;

    Shop(@Qualifier("orders") DataSource orders, @Qualifier("stock") DataSource stock) {
        this.orders = new JdbcTemplate(orders);
        this.stock = new JdbcTemplate(stock);
    }

    @Transactional
    public void order(int item) {
        orders.update("INSERT INTO item_ordered(item) VALUES (?)", item);
        stock.update("UPDATE item SET pieces = pieces - 1 WHERE id = ?", item);
    }
}

package io.nemcon.benchmarks.spring;

import jakarta.persistence.EntityManager;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.transaction.annotation.Transactional;

/** A service as applications write it, which knows nothing of Nemcon. Thread-safe. */
class Items {

    private static final int LISTED_IDS = 2_000;
    private static final int LISTED_IDS_THAT_EXIST = 3;
    private static final int BATCH_SIZE = 200;
    private static final int MANY_ROWS = 5_000;

    private record Stock(int id, long stock, String label) {}

    private static final RowMapper<Stock> STOCK =
            (row, number) -> new Stock(row.getInt(1), row.getLong(2), row.getString(3));

    private final JdbcTemplate jdbc;
    private final EntityManager entities;

    Items(JdbcTemplate jdbc, EntityManager entities) {
        this.jdbc = jdbc;
        this.entities = entities;
    }

    public void queryOutsideTransaction(IdRange ids) {
        jdbc.queryForObject("select id, stock, label from item where id = ?", STOCK, ids.random());
    }

    @Transactional(readOnly = true)
    public void query(IdRange ids) {
        queryOutsideTransaction(ids);
    }

    @Transactional
    public void update(IdRange ids) {
        jdbc.update("update item set stock = stock + 1 where id = ?", ids.random());
    }

    @Transactional(readOnly = true)
    public void loadEntity(IdRange ids) {
        entities.find(Item.class, ids.random());
    }

    @Transactional
    public void changeEntity(IdRange ids) {
        entities.find(Item.class, ids.random()).stock++;
    }

    /** The calls are to this service's proxy, and join this transaction. */
    @Transactional
    public void inOneTransaction(Runnable calls) {
        calls.run();
    }

    @Transactional
    public void updateWithLiterals(IdRange ids) {
        jdbc.update("update item set label = 'at " + System.nanoTime() + "' where id = " + ids.random());
    }

    @Transactional
    public void updateList(IdRange ids) {
        String list = IntStream.range(0, LISTED_IDS)
                .map(position -> position < LISTED_IDS_THAT_EXIST ? ids.random() : Item.COUNT + position)
                .mapToObj(Integer::toString)
                .collect(Collectors.joining(", "));
        jdbc.update("update item set stock = stock + 1 where id in (" + list + ")");
    }

    @Transactional
    public void updateBatch(IdRange ids) {
        int first = ids.randomStart(BATCH_SIZE);
        List<Object[]> batch = IntStream.range(first, first + BATCH_SIZE)
                .mapToObj(id -> new Object[] {id})
                .toList();
        jdbc.batchUpdate("update item set stock = stock + 1 where id = ?", batch);
    }

    @Transactional(readOnly = true)
    public void queryManyRows() {
        jdbc.query("select id, stock, label from item where id < " + MANY_ROWS, STOCK);
    }
}

package io.nemcon.springcalls.stock;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.TransactionException;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** A service as it is written without Nemcon: a controller, {@code @Transactional} methods and a JPA repository. */
@SpringBootApplication
@RestController
public class StockApplication {

    private final Shelves shelves;
    private final Items items;
    private final EntityManagerFactory factory;

    StockApplication(Shelves shelves, Items items, EntityManagerFactory factory) {
        this.factory = factory;
        this.shelves = shelves;
        this.items = items;
    }

    @PostMapping("/{step}")
    String serve(@PathVariable("step") String step) {
        try {
            return run(step);
        } catch (DataAccessException | TransactionException failed) {
            return failed.getClass().getSimpleName();
        }
    }

    private String run(String step) {
        switch (step) {
            case "take" -> shelves.take();
            case "take-twice" -> {
                shelves.take();
                shelves.take();
            }
            case "read-then-take" -> {
                items.findById(1);
                shelves.take();
            }
            case "read-then-change" -> shelves.takeFrom(items.findById(1).orElseThrow());
            case "read-then-take-in-new" -> {
                items.findById(1);
                shelves.takeInNewTransaction();
            }
            case "take-nested" -> shelves.takeNested();
            case "take-by-listener" -> shelves.takeByListener();
            case "take-read-only" -> shelves.takeInReadOnlyMethod();
            case "take-then-hide" -> shelves.take().pieces = -1;
            case "query-then-hide" -> items.findByName("nail").pieces = -1;
            case "take-by-own-entity-manager" -> {
                try (EntityManager own = factory.createEntityManager()) {
                    own.find(Item.class, 1).pieces--;
                }
            }
            case "add" -> shelves.add("screw");
            case "add-duplicate" -> shelves.add("nail");
            case "count" -> {
                return String.valueOf(items.count());
            }
            default -> throw new IllegalArgumentException(step);
        }
        return "done";
    }
}

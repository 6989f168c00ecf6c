package io.nemcon.springcalls.stock;

import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;

/** The service's work. Nothing here flushes. */
@Service
class Shelves {

    private final Items items;
    private final ApplicationEventPublisher events;

    Shelves(Items items, ApplicationEventPublisher events) {
        this.items = items;
        this.events = events;
    }

    @Transactional
    Item take() {
        Item item = items.findById(1).orElseThrow();
        item.pieces--;
        return item;
    }

    @Transactional
    void takeFrom(Item item) {
        item.pieces--;
    }

    @Transactional(propagation = Propagation.REQUIRES_NEW)
    void takeInNewTransaction() {
        items.findById(1).orElseThrow().pieces--;
    }

    @Transactional(propagation = Propagation.NESTED)
    void takeNested() {
        items.findById(1).orElseThrow().pieces--;
    }

    @Transactional
    void takeByListener() {
        events.publishEvent(items.findById(1).orElseThrow());
    }

    @TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT)
    void beforeCommit(Item item) {
        item.pieces--;
    }

    @Transactional(readOnly = true)
    void takeInReadOnlyMethod() {
        items.findById(1).orElseThrow().pieces--;
    }

    @Transactional
    void add(String name) {
        items.save(new Item(2, name, 0));
    }
}

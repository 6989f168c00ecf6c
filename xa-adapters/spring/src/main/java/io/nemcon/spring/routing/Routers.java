package io.nemcon.spring.routing;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** All routing data sources of the application. The transaction manager tells them of its transactions. Thread-safe. */
public final class Routers {

    private final List<RoutedDataSource> all = new CopyOnWriteArrayList<>();

    public void add(RoutedDataSource router) {
        all.add(router);
    }

    public List<RoutedDataSource> all() {
        return all;
    }

    /** Called when Spring begins a transaction. */
    public void begin() {
        all.forEach(RoutedDataSource::begin);
    }

    /** Called before Spring commits or rolls back the transaction that this object stands for. */
    public void beforeCompletion(Object transaction) {
        all.forEach(router -> router.beforeCompletion(transaction));
    }

    /** Called when the callbacks that follow the end of that transaction have run. */
    public void afterCallbacks(Object transaction) {
        all.forEach(router -> router.afterCallbacks(transaction));
    }

    /** Called when a transactional method is entered inside another. */
    public void participate() {
        all.forEach(RoutedDataSource::participate);
    }

    /** Whether the calling thread's next statement would leave the database on which its transaction began. */
    public boolean isAnySwitched() {
        return all.stream().anyMatch(RoutedDataSource::isSwitched);
    }

    /** Returns a value that changes whenever the calling thread's transaction asks for another database. */
    public List<@Nullable Object> requests() {
        List<@Nullable Object> requests = new ArrayList<>(all.size());
        all.forEach(router -> requests.add(router.request()));
        return requests;
    }
}

package io.nemcon.benchmarks.spring;

import io.nemcon.benchmarks.result.SpringWork;

/** Calls the application's service as the request for each kind of work does. Thread-safe. */
record Requests(Items items) {

    /** A request reaches its service through about so many frames of a web server, which a stack trace has to copy. */
    private static final int FRAMES = 100;

    private static final int PAIRS_OF_CALLS = 5;

    void serve(SpringWork work, IdRange ids) {
        below(FRAMES, work, ids);
    }

    private void below(int frames, SpringWork work, IdRange ids) {
        if (frames > 0) {
            below(frames - 1, work, ids);
            return;
        }
        switch (work) {
            case QUERY_OUTSIDE -> items.queryOutsideTransaction(ids);
            case QUERY -> items.query(ids);
            case UPDATE -> items.update(ids);
            case QUERY_THEN_UPDATE -> {
                items.queryOutsideTransaction(ids);
                items.update(ids);
            }
            case JPA_LOAD -> items.loadEntity(ids);
            case JPA_CHANGE -> items.changeEntity(ids);
            case TEN_CALLS -> items.inOneTransaction(() -> queryAndUpdate(ids));
            case NEW_TEXT -> items.updateWithLiterals(ids);
            case LONG_LIST -> items.updateList(ids);
            case BATCH -> items.updateBatch(ids);
            case MANY_ROWS -> items.queryManyRows();
        }
    }

    private void queryAndUpdate(IdRange ids) {
        for (int i = 0; i < PAIRS_OF_CALLS; i++) {
            items.query(ids);
            items.update(ids);
        }
    }
}

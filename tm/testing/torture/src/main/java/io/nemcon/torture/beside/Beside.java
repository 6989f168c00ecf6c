package io.nemcon.torture.beside;

/** What takes part in transactions beside the first database; named as typed on the command line. */
public enum Beside {
    /** A message broker. */
    messages,
    /** Messages that are written into the database, and then delivered to a receiver without transactions. */
    outbox,
    /** A database that is reached by its vendor's {@code XADataSource}. */
    xa,
    /** Another process, which joins the transaction and calls back. */
    services
}

package io.nemcon.agent;

/** Asks a database server which one it is, over one connection. */
@FunctionalInterface
public interface ServerQuestion<X extends Exception> {

    /**
     * Returns a text that identifies the server from one start to the next. It is empty if the server accepts no writes,
     * does not tell, or may share its database with other primaries.
     */
    String ask() throws X;
}

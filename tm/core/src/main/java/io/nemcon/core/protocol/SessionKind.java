package io.nemcon.core.protocol;

/** The kind of process that holds a session. */
public enum SessionKind {
    /** An application's process, with an agent inside. */
    CLIENT,
    /** A standalone agent beside a database. */
    AGENT
}

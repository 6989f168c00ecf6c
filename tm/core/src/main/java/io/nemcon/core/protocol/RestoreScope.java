package io.nemcon.core.protocol;

/** What an operator says was restored. It decides what becomes of the branches that are held in a restored database. */
public enum RestoreScope {
    /** The other databases have all committed transactions, so the held branches are committed. */
    ONLY_THIS_DATABASE,
    /** Other databases may lack their part of a held transaction, so an operator decides each one. */
    SEVERAL_DATABASES
}

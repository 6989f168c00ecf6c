package io.nemcon.agent.internal;

/** A resource that knows whether its application has another one. */
public interface OnlyResource {
    /** Whether the application has an embedded ledger, and has declared that it uses no other resource. */
    boolean isOnlyResource();
}

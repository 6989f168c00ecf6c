package io.nemcon.jms.internal;

import jakarta.jms.ConnectionFactory;

/** Marks a connection factory whose sessions take part in one transaction after another. */
public interface ForListeners extends ConnectionFactory {}

package io.nemcon.jms.internal;

import jakarta.jms.ConnectionMetaData;

/**
 * Marks the metadata of a connection whose sessions take part in transactions. Wrappers hide the class of a factory or
 * connection, but pass its metadata on.
 */
public interface EnlistingMetaData extends ConnectionMetaData {}

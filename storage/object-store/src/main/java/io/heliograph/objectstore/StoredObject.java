package io.heliograph.objectstore;

/** An entry in an object listing. Immutable. */
public record StoredObject(String key, long sizeBytes) {}

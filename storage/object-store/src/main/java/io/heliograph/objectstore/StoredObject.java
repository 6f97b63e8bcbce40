package io.heliograph.objectstore;

import java.time.Instant;

/**
 * An entry in an object listing. Immutable.
 *
 * @param modified the write time, by the object store's clock
 */
public record StoredObject(String key, long sizeBytes, Instant modified) {}

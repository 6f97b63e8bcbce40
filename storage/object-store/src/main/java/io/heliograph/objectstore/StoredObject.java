package io.heliograph.objectstore;

import java.time.Instant;

/**
 * An object in a list. Immutable.
 *
 * @param modified when it was written, by the clock of the object store
 */
public record StoredObject(String key, long sizeBytes, Instant modified) {}

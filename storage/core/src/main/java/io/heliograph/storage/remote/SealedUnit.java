package io.heliograph.storage.remote;

import java.nio.file.Path;
import java.util.Optional;

/**
 * A sealed partition or metric block as a store has it at one moment. Immutable.
 *
 * @param name tells it from the tenant's other units, and is the same on every server that has made
 *     it of the same frames; of the characters {@code a-z}, {@code 0-9} and {@code -}
 * @param items rows or points. Only a deletion changes a unit, and lowers this: of two units with
 *     one name, that with fewer is the later revision, and two with as many have the same content
 * @param startOffset of its first frame
 * @param endOffset after its last frame
 * @param lastUnixNanos from which retention counts its age
 * @param sizeBytes of its data, wherever that is
 * @param path its directory or file, which is the stub once it is evicted
 * @param isFinal false while the store is going to merge it with others
 * @param remote where its data is, if it is evicted
 */
public record SealedUnit(
    String tenant,
    String name,
    long items,
    long startOffset,
    long endOffset,
    long lastUnixNanos,
    long sizeBytes,
    Path path,
    boolean isFinal,
    Optional<RemoteObject> remote) {}

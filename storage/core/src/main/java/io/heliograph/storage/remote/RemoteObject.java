package io.heliograph.storage.remote;

/**
 * The data of a unit in the object store. It never changes. Immutable.
 *
 * @param key printable ASCII, at most 1,024 characters
 * @param sizeBytes the length of the data, which is at the start of the object
 */
public record RemoteObject(String key, long sizeBytes) {}

package io.heliograph.documentstore;

/**
 * A version of a document, without its JSON.
 *
 * @param version starts at 1 and increases with each change
 * @param changedUnixNanos the received time of the change
 * @param principal the author of the change; empty if unknown
 * @param sizeBytes the size of the JSON
 * @param isDeleted whether this version is a deletion
 * @param title the JSON's title member; empty if there is none
 * @param folder the JSON's folder member; empty if there is none
 */
public record DocumentVersion(
    DocumentKey key,
    long version,
    long changedUnixNanos,
    String principal,
    int sizeBytes,
    boolean isDeleted,
    String title,
    String folder) {}

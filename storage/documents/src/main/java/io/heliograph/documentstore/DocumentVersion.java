package io.heliograph.documentstore;

/**
 * A version of a document, without its JSON.
 *
 * @param version grows with each change of the document, from 1
 * @param changedUnixNanos when the change was received
 * @param principal who made it; empty if nobody said
 * @param sizeBytes of the JSON
 * @param isDeleted whether this version says that there is no document any more
 * @param title member of the JSON; empty if there is none
 * @param folder the same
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

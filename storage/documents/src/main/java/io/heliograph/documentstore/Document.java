package io.heliograph.documentstore;

/**
 * A version of a document with its JSON.
 *
 * @param json exactly as it was put; empty if the version is a deletion
 */
public record Document(DocumentVersion version, String json) {}

package io.heliograph.documentstore;

/**
 * The storage used by a tenant's documents.
 *
 * @param documents the number of existing documents
 * @param versions the number of retained versions, including those of deleted documents
 * @param sizeBytes the size of the versions' compressed JSON
 */
public record DocumentStatistics(int documents, int versions, long sizeBytes) {}

package io.heliograph.documentstore;

/**
 * The storage used by a tenant's documents.
 *
 * @param documents that there are
 * @param versions that are kept, including deleted documents'
 * @param sizeBytes of the versions' compressed JSON
 */
public record DocumentStatistics(int documents, int versions, long sizeBytes) {}

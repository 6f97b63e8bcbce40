/**
 * Stores JSON documents, such as dashboards, by tenant, kind, name and owner, with their recent
 * versions. They are changed through the ingest log, and a change's outcome depends only on the
 * log.
 *
 * <p>Starting points: {@link io.heliograph.documentstore.DocumentStore} for readers, {@link
 * io.heliograph.documentstore.DocumentChange} for writers, {@link
 * io.heliograph.documentstore.TenantDocuments} for accepting or rejecting changes, {@link
 * io.heliograph.documentstore.DocumentFiles} for the files on disk.
 *
 * <p>Everything except the JSON content is held in memory, where the consumer thread modifies it
 * and any thread may read it.
 */
@NullMarked
package io.heliograph.documentstore;

import org.jspecify.annotations.NullMarked;

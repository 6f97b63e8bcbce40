/**
 * Documents that people keep on the server, such as dashboards: JSON by tenant, kind, name and
 * owner, with their last versions. They are changed through the ingest log, and a change's outcome
 * follows from the log alone.
 *
 * <p>Starting points: {@link io.heliograph.documentstore.DocumentStore} for readers, {@link
 * io.heliograph.documentstore.DocumentChange} for writers, {@link
 * io.heliograph.documentstore.TenantDocuments} for the decisions, {@link
 * io.heliograph.documentstore.DocumentFiles} for the files on disk.
 *
 * <p>All documents but their JSON are in memory, where the consumer's thread changes them and any
 * thread reads them.
 */
@NullMarked
package io.heliograph.documentstore;

import org.jspecify.annotations.NullMarked;

/**
 * Backup and tiered storage in an object store: sealed units, stored once for all servers;
 * snapshots of all other data; and the ingest log.
 *
 * <p>Start with {@link io.heliograph.archive.Archiver}, which uploads units and snapshots in
 * rounds, and {@link io.heliograph.archive.SnapshotDownload}, which restores an empty directory.
 * {@link io.heliograph.archive.Archive} runs the threads. The objects are described in {@code
 * docs/format/archive.md}.
 */
@NullMarked
package io.heliograph.archive;

import org.jspecify.annotations.NullMarked;

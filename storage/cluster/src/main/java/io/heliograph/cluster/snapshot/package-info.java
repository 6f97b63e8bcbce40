/**
 * Copies of a running server's data, for a server that has none.
 *
 * <p>{@link io.heliograph.cluster.snapshot.Snapshots} holds the snapshots that are being fetched
 * from this server; {@link io.heliograph.cluster.snapshot.SnapshotFetcher} gets one from another
 * and has {@link io.heliograph.cluster.snapshot.Staging} put it in place. docs/format/snapshot.md
 * has the requests, the list of files and the steps on disk.
 */
@NullMarked
package io.heliograph.cluster.snapshot;

import org.jspecify.annotations.NullMarked;

/**
 * Snapshots of a running server's data, used to bootstrap a new server.
 *
 * <p>{@link io.heliograph.cluster.snapshot.Snapshots} holds the snapshots that are being fetched
 * from this server; {@link io.heliograph.cluster.snapshot.SnapshotFetcher} downloads one from a
 * peer and uses {@link io.heliograph.cluster.snapshot.Staging} to install it.
 * docs/format/snapshot.md describes the requests, the list of files and the steps on disk.
 */
@NullMarked
package io.heliograph.cluster.snapshot;

import org.jspecify.annotations.NullMarked;

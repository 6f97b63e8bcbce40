/**
 * What servers keep in an object store, and how it gets there and back: sealed units once for all
 * servers, snapshots of everything else, and a single server's log.
 *
 * <p>Start with {@link io.heliograph.archive.Archiver}, whose rounds do all the writing, and {@link
 * io.heliograph.archive.SnapshotDownload}, which fills an empty directory. {@link
 * io.heliograph.archive.Archive} has the threads. The objects are described in {@code
 * docs/format/archive.md}.
 */
@NullMarked
package io.heliograph.archive;

import org.jspecify.annotations.NullMarked;

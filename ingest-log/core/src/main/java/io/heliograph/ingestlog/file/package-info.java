/**
 * The ingest log in local files: segments of checksummed frames, written in groups that share one
 * fsync. The format is described in {@code docs/format/ingest-log.md}.
 *
 * <p>Starting points: {@link io.heliograph.ingestlog.file.FileIngestLog}, then {@code LogWriter}
 * for writing, {@code FileLogReader} for reading and {@code Recovery} for opening a log.
 * Subpackages: {@code segment} is the format, {@code chain} is shared by the writer and the
 * readers, {@code excerpt} splits the log into pieces that can be stored elsewhere.
 *
 * <p>One thread writes. Appending threads only compress, checksum and enqueue. Every reader has its
 * own channel and sees the frames that the writer has published as durable.
 */
@NullMarked
package io.heliograph.ingestlog.file;

import org.jspecify.annotations.NullMarked;

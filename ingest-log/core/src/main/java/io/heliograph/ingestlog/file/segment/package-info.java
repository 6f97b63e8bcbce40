/**
 * The segment file format: its layout, reading and verification, and the quarantine for corrupt
 * bytes.
 *
 * <p>Starting points: {@link io.heliograph.ingestlog.file.segment.SegmentLayout} and {@link
 * io.heliograph.ingestlog.file.segment.FrameLayout} implement the format of {@code
 * docs/format/ingest-log.md}; {@link io.heliograph.ingestlog.file.segment.SegmentCursor} iterates
 * over the frames. A cursor is confined to one thread.
 */
@NullMarked
package io.heliograph.ingestlog.file.segment;

import org.jspecify.annotations.NullMarked;

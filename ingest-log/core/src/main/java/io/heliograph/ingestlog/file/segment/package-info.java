/**
 * The bytes of a segment file: their layout, how they are read and checked, and where damaged ones
 * go.
 *
 * <p>Starting points: {@link io.heliograph.ingestlog.file.segment.SegmentLayout} and {@link
 * io.heliograph.ingestlog.file.segment.FrameLayout} are the format of {@code
 * docs/format/ingest-log.md}; {@link io.heliograph.ingestlog.file.segment.SegmentCursor} walks the
 * frames. A cursor is confined to one thread.
 */
@NullMarked
package io.heliograph.ingestlog.file.segment;

import org.jspecify.annotations.NullMarked;

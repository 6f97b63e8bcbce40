package io.heliograph.ingestlog.file.excerpt;

/** The result of {@link Excerpts#cut} at a bookmark. */
public sealed interface Cut permits Excerpt, Cut.Lost, Cut.Nothing {

  /** Where the next cut begins. */
  Bookmark end();

  /** The frames up to the bookmark are corrupt or were deleted. */
  record Lost(Bookmark end) implements Cut {}

  /** No new frame is available. The bookmark's offset is unchanged. */
  record Nothing(Bookmark end) implements Cut {}
}

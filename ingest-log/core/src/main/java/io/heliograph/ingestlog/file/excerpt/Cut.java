package io.heliograph.ingestlog.file.excerpt;

/** The result of {@link Excerpts#cut} at a bookmark. */
public sealed interface Cut permits Excerpt, Cut.Lost, Cut.Nothing {

  /** Where the next cut begins. */
  Bookmark end();

  /** Frames that are damaged or were dropped, up to the bookmark. */
  record Lost(Bookmark end) implements Cut {}

  /** No frame for now. The bookmark has the same offset. */
  record Nothing(Bookmark end) implements Cut {}
}

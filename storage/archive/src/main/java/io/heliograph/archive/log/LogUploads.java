package io.heliograph.archive.log;

import static java.util.Objects.requireNonNull;

import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.ingestlog.file.excerpt.Bookmark;
import io.heliograph.ingestlog.file.excerpt.Cut;
import io.heliograph.ingestlog.file.excerpt.Excerpt;
import io.heliograph.objectstore.ObjectStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;

/**
 * Uploads the excerpts of a log in order, and tracks how far it is shipped. Confined to one thread,
 * except for {@link #shipped} and {@link #wholeFromOffset}.
 */
final class LogUploads {

  /** The number of concurrent uploads. */
  private static final int STREAMS = 8;

  private final ObjectStore store;
  private final String prefix;
  private final UUID incarnation;
  private final Function<Bookmark, Cut> cuts;
  private volatile Bookmark shipped = Bookmark.at(0);
  private volatile long wholeFromOffset;

  /**
   * @param cuts returns the excerpt at a bookmark
   */
  LogUploads(ObjectStore store, String prefix, UUID incarnation, Function<Bookmark, Cut> cuts) {
    this.store = requireNonNull(store, "store");
    this.prefix = requireNonNull(prefix, "prefix");
    this.incarnation = incarnation;
    this.cuts = cuts;
  }

  /** Lists all objects of the log. */
  ShippedObjects list() throws IOException {
    return ShippedObjects.list(store, prefix).of(incarnation);
  }

  /** Lists the objects from the one that contains an offset. */
  ShippedObjects listFrom(long offset) throws IOException {
    return ShippedObjects.listFrom(store, prefix, offset).of(incarnation);
  }

  /** Lists the objects that begin at or after the shipped offset. */
  ShippedObjects listNew() throws IOException {
    return ShippedObjects.listAfter(store, prefix, shipped.offset()).of(incarnation);
  }

  /** Continues where the objects of a first listing end. */
  void resume(ShippedObjects all) {
    noteGapBefore(all.contiguous().lowerEndpoint());
    skipTo(all.contiguous().upperEndpoint());
  }

  /** Records that the store may lack frames below an offset. */
  void noteGapBefore(long offset) {
    wholeFromOffset = Math.max(wholeFromOffset, offset);
  }

  /** Uploads no more frames below an offset. */
  void skipTo(long offset) {
    if (offset > shipped.offset()) {
      shipped = Bookmark.at(offset);
    }
  }

  /** Returns contiguous excerpts, starting at the first frame that can be shipped. */
  List<Excerpt> nextBatch(long endOffset) throws IOException {
    List<Excerpt> batch = new ArrayList<>();
    Bookmark at = shipped;
    while (batch.size() < STREAMS && at.offset() < endOffset) {
      Cut cut = cut(at);
      at = cut.end();
      if (cut instanceof Excerpt excerpt) {
        batch.add(excerpt);
      } else if (cut instanceof Cut.Lost && batch.isEmpty()) {
        noteGapBefore(at.offset());
        shipped = at;
      } else {
        break;
      }
    }
    return batch;
  }

  private Cut cut(Bookmark from) throws IOException {
    try {
      return cuts.apply(from);
    } catch (StorageUnavailableException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** Uploads the result of {@link #nextBatch}. */
  void upload(List<Excerpt> batch) throws IOException {
    UploadBatch.upload(store, prefix, incarnation, batch, done -> shipped = done.end());
  }

  Bookmark shipped() {
    return shipped;
  }

  long wholeFromOffset() {
    return wholeFromOffset;
  }
}

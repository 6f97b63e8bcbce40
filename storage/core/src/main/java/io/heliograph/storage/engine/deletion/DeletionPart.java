package io.heliograph.storage.engine.deletion;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.storage.engine.stripe.Stripe;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.partition.SealedPartition;
import io.heliograph.storage.partition.maintenance.EditedPages;
import io.heliograph.storage.partition.maintenance.PageEdit;
import io.heliograph.storage.partition.maintenance.PartitionDeleter;
import io.heliograph.storage.partition.maintenance.PartitionRewriter;
import io.heliograph.storage.search.TimeRange;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** A deletion's work on one partition. The maintenance and consumer threads alternate on it. */
sealed interface DeletionPart permits DeletionPart.Sealed, DeletionPart.Live, EvictedDeletionPart {

  /** An unreadable evicted partition that may contain matching rows. */
  record Unread(Path partition, CorruptFileException reason) {}

  /** The state of the work on the partition. */
  enum Progress {
    /** The partition contains no more matching rows. */
    DONE,
    /** There is more to write. */
    IN_PROGRESS,
    /** The partition has since been closed and is being sealed, with some matching rows. */
    ENDED
  }

  /**
   * The directories of the partitions being processed or, once done, of those without matching
   * rows.
   */
  List<Path> partitions();

  /**
   * Downloads any remote data. Runs on the maintenance thread, before {@link #write}. No thread
   * waits for it, so {@link #close} may be called concurrently.
   */
  default void fetch() {}

  /** Releases the downloaded data, whether or not it was rewritten. Maintenance thread. */
  default void releaseFetched() {}

  /** The partition whose object could not be read, if any. */
  default Optional<Unread> unread() {
    return Optional.empty();
  }

  /** Writes the rows that the partition keeps. Maintenance thread; may be slow. */
  void write();

  /** Replaces the old data with the written result. Must be called on the consumer thread. */
  Progress takeOver(Stripe<?> stripe);

  /** Discards a failed write if retention has dropped its partition, and returns whether it has. */
  default boolean discardIfDropped(Stripe<?> stripe) {
    return false;
  }

  /** The number of rows that the last {@link #takeOver} removed. */
  long deletedRows();

  /** Releases resources, including any result that was not installed. */
  void close();

  /** The event times of the rows that an edit can remove. */
  static TimeRange times(PageEdit edit) {
    return TimeRange.closed(edit.minTimeUnixNanos(), edit.maxTimeUnixNanos());
  }

  /**
   * Replaces a partition by its rewritten copy, if there is one, and returns the rows that it lost.
   */
  static long install(
      Stripe<?> stripe, SealedPartition partition, PageEdit edit, OptionalLong rewritten) {
    // A masked text changes its whole slice, which can extend beyond the deletion's range.
    TimeRange changed = partition.reader().isThinned() ? TimeRange.ALL : times(edit);
    if (rewritten.isPresent() && !stripe.replace(partition, changed)) {
      // Retention has dropped the partition in the meantime.
      PartitionRewriter.discard(partition);
      return 0;
    }
    return rewritten.orElse(0);
  }

  /** A sealed partition, which is rewritten. */
  final class Sealed implements DeletionPart {

    private final SealedPartition partition;
    private final PartitionDeleter deleter;
    private OptionalLong rewritten = OptionalLong.empty();
    private long deletedRows;

    Sealed(SealedPartition partition, PartitionDeleter deleter) {
      this.partition = partition;
      this.deleter = deleter;
      partition.reader().retain();
    }

    @Override
    public List<Path> partitions() {
      return List.of(partition.reader().directory());
    }

    @Override
    public void write() {
      rewritten = deleter.rewrite(partition, partition.reader().directory());
    }

    @Override
    public Progress takeOver(Stripe<?> stripe) {
      deletedRows = install(stripe, partition, deleter.edit(), rewritten);
      return Progress.DONE;
    }

    @Override
    public boolean discardIfDropped(Stripe<?> stripe) {
      if (stripe.history().partitions().contains(partition)) {
        return false;
      }
      PartitionRewriter.discard(partition);
      return true;
    }

    @Override
    public long deletedRows() {
      return deletedRows;
    }

    @Override
    public void close() {
      partition.reader().release();
    }
  }

  /** The live partition, whose pages are replaced in batches. */
  final class Live implements DeletionPart {

    private final PartitionReader reader;
    private final PageEdit edit;
    private final Queue<PageAddress> remaining;
    private @Nullable EditedPages edited;
    private long deletedRows;

    /**
     * @param reader a reader of a commit that contains all rows to delete
     */
    Live(PartitionReader reader, PageEdit edit, long belowOffset) {
      this.reader = reader;
      this.edit = edit;
      this.remaining = new ArrayDeque<>(EditedPages.candidates(reader, edit, belowOffset));
      reader.retain();
    }

    @Override
    public List<Path> partitions() {
      return List.of(reader.directory());
    }

    @Override
    public void write() {
      edited = EditedPages.write(reader, remaining, edit).orElse(null);
    }

    @Override
    public Progress takeOver(Stripe<?> stripe) {
      EditedPages written = edited;
      deletedRows = 0;
      if (written != null) {
        if (!stripe.replacePages(reader.id(), written, times(edit))) {
          return Progress.ENDED;
        }
        deletedRows = written.deletedRows();
      }
      closeEdited();
      return remaining.isEmpty() ? Progress.DONE : Progress.IN_PROGRESS;
    }

    private void closeEdited() {
      EditedPages written = edited;
      edited = null;
      if (written != null) {
        written.close();
      }
    }

    @Override
    public long deletedRows() {
      return deletedRows;
    }

    @Override
    public void close() {
      closeEdited();
      reader.release();
    }
  }
}

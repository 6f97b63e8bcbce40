package io.heliograph.storage.engine.deletion;

import io.heliograph.storage.UnixNanos;
import io.heliograph.storage.engine.shard.Shard;
import io.heliograph.storage.file.CorruptFileException;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.partition.SealedPartition;
import io.heliograph.storage.partition.maintenance.EditedPages;
import io.heliograph.storage.partition.maintenance.PageEdit;
import io.heliograph.storage.partition.maintenance.PartitionRewriter;
import io.heliograph.storage.search.TimeRange;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** A deletion's work on one partition, in turns of two threads that never overlap. */
sealed interface DeletionPart permits DeletionPart.Sealed, DeletionPart.Live, EvictedDeletionPart {

  /** An evicted partition that may have some of the rows. */
  record Unread(Path partition, CorruptFileException reason) {}

  /** How far the work on the partition is. */
  enum Progress {
    /** It has none of the rows any more. */
    DONE,
    /** There is more to write. */
    UNDER_WAY,
    /** It has ended meanwhile and is being sealed, with some of the rows. */
    ENDED
  }

  /**
   * The directories of the partitions that it works on; once it is done, of the ones without the
   * rows.
   */
  List<Path> partitions();

  /**
   * Reads what has to come over the network. Maintenance thread, before {@link #write}; nobody
   * waits for it, so {@link #close} may be called meanwhile.
   */
  default void fetch() {}

  /** Gives up what was fetched. Maintenance thread, whether it was written or not. */
  default void forgetFetched() {}

  /** A partition whose object could not be read, if it came upon one. */
  default Optional<Unread> unread() {
    return Optional.empty();
  }

  /** Writes what the partition keeps. Maintenance thread, may take long. */
  void write();

  /** Puts that in the place of what was there. Consumer thread. */
  Progress takeOver(Shard<?> shard);

  /** Rows that readers no longer find because of the last {@link #takeOver}. */
  long deletedRows();

  /** Gives up what was not taken over. */
  void close();

  /** The event times of the rows that an edit can remove. */
  static TimeRange times(PageEdit edit) {
    return TimeRange.closed(edit.minTimeUnixNanos(), edit.maxTimeUnixNanos());
  }

  /** A sealed partition, which is written anew. */
  final class Sealed implements DeletionPart {

    private final SealedPartition partition;
    private final PageEdit edit;
    private final long belowOffset;
    private final InstantSource clock;
    private long deletedRows;

    Sealed(SealedPartition partition, PageEdit edit, long belowOffset, InstantSource clock) {
      this.partition = partition;
      this.edit = edit;
      this.belowOffset = belowOffset;
      this.clock = clock;
      partition.reader().retain();
    }

    @Override
    public List<Path> partitions() {
      return List.of(partition.reader().directory());
    }

    @Override
    public void write() {
      long now = UnixNanos.of(clock.instant());
      deletedRows = PartitionRewriter.rewrite(partition, edit, belowOffset, now);
    }

    @Override
    public Progress takeOver(Shard<?> shard) {
      if (deletedRows > 0 && !shard.replace(partition, times(edit))) {
        // Retention has dropped it meanwhile.
        PartitionRewriter.discard(partition);
        deletedRows = 0;
      }
      return Progress.DONE;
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

  /** The partition that rows are added to: pages of it are replaced, some at a time. */
  final class Live implements DeletionPart {

    private final PartitionReader reader;
    private final PageEdit edit;
    private final Queue<PageAddress> left;
    private @Nullable EditedPages edited;
    private long deletedRows;

    /**
     * @param reader of a commit with all rows that are to be deleted
     */
    Live(PartitionReader reader, PageEdit edit, long belowOffset) {
      this.reader = reader;
      this.edit = edit;
      this.left = new ArrayDeque<>(EditedPages.candidates(reader, edit, belowOffset));
      reader.retain();
    }

    @Override
    public List<Path> partitions() {
      return List.of(reader.directory());
    }

    @Override
    public void write() {
      edited = EditedPages.write(reader, left, edit).orElse(null);
    }

    @Override
    public Progress takeOver(Shard<?> shard) {
      EditedPages written = edited;
      deletedRows = 0;
      if (written != null) {
        if (!shard.replacePages(reader.id(), written, times(edit))) {
          return Progress.ENDED;
        }
        deletedRows = written.deletedRows();
      }
      closeEdited();
      return left.isEmpty() ? Progress.DONE : Progress.UNDER_WAY;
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

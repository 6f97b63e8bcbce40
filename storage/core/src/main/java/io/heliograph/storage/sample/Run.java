package io.heliograph.storage.sample;

import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.rollup.Coverage;
import io.heliograph.storage.search.TimeRange;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * One file of a sample. A <i>leaf</i> samples consecutive pages of a partition, and any other run
 * samples the rows of its children. Immutable, except for the mark of an unreadable file.
 */
final class Run {

  /**
   * The rows that a run represents.
   *
   * @param logOffset the latest frame with such a row
   */
  record Extent(long rows, long minTimeUnixNanos, long maxTimeUnixNanos, long logOffset) {

    static final Extent NONE = new Extent(0, Long.MAX_VALUE, Long.MIN_VALUE, 0);

    static Extent of(PageSummary page) {
      return new Extent(
          page.rowCount(), page.minTimeUnixNanos(), page.maxTimeUnixNanos(), page.maxLogOffset());
    }

    Extent plus(Extent other) {
      return new Extent(
          rows + other.rows,
          Math.min(minTimeUnixNanos, other.minTimeUnixNanos),
          Math.max(maxTimeUnixNanos, other.maxTimeUnixNanos),
          Math.max(logOffset, other.logOffset));
    }

    boolean meets(TimeRange range) {
      return rows > 0 && range.meets(minTimeUnixNanos, maxTimeUnixNanos);
    }

    /** The rows in a range, if they are spread evenly. */
    long rowsIn(TimeRange range) {
      double first = Math.max(minTimeUnixNanos, range.startUnixNanos());
      double last = Math.min(maxTimeUnixNanos, range.lastUnixNanos());
      double share = (last - first + 1) / ((double) maxTimeUnixNanos - minTimeUnixNanos + 1);
      return meets(range) ? Math.round(share * rows) : 0;
    }
  }

  /**
   * The pages of a leaf.
   *
   * @param previousId the ID of the partition's previous leaf, or 0
   * @param coverage the pages of this leaf and all previous ones
   */
  record Source(Path partition, long previousId, Coverage coverage) {}

  /**
   * The facts that stay in memory.
   *
   * @param tier 0 for a leaf, otherwise one more than the highest child
   * @param shift see {@link Inclusion}
   * @param rows the rows in the file
   * @param omitted the number of omitted units in the file
   * @param sizeBytes the memory that the file's content took while it was written
   */
  record Header(int tier, int shift, Extent extent, int rows, int omitted, long sizeBytes) {}

  final long id;
  final Header header;
  final Optional<Source> source;
  final List<Run> children;

  /** Set by any reader. Queries then avoid the run, and the next update builds it again. */
  volatile boolean isUnreadable;

  Run(long id, Header header, Optional<Source> source, List<Run> children) {
    this.id = id;
    this.header = header;
    this.source = source;
    this.children = List.copyOf(children);
  }

  /** The pages that a leaf and the previous ones cover. */
  Coverage coverage() {
    return source.orElseThrow().coverage();
  }
}

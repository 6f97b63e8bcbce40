package io.heliograph.storage.rollup;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.storage.index.Candidates;
import java.time.Duration;

/**
 * Defines a mergeable summary of rows, which queries read instead of scanning the rows.
 * Thread-safe.
 *
 * <p>The same rows are summarized in different ways: page by page as they are written, in narrow or
 * wide time slices, or by a query that scans what no rollup covers yet. The result must therefore
 * not depend on how the rows are divided into pages and slices, or on the order of merges. For
 * example, a mean must be kept as a sum and a count, because the mean of two means is wrong if
 * their counts differ.
 *
 * @param <S> a summary: a mutable accumulator that one thread uses at a time
 */
public interface RollupKind<S> extends DeletableSummaries<S> {

  /** Names the kind's directory: lower-case letters, digits and hyphens. Unique within a store. */
  String id();

  /**
   * Raise it when the encoding changes. The rollups are rebuilt, and frozen ones are lost, because
   * a thinned partition no longer has all the rows that they summarize.
   */
  int version();

  /** Raise it when only the definition changes. The rollups are rebuilt, and frozen ones stay. */
  default int definition() {
    return 0;
  }

  /** Returns an empty summary. */
  S newSummary();

  /** Adds {@code other} to a summary, without changing it or sharing its mutable state. */
  void merge(S summary, S other);

  /** Writes a summary without changing it. */
  void encode(S summary, ByteOutput out);

  /** Adds an encoded summary to a summary. */
  void decode(ByteInput in, S summary);

  /** Writes the bulky part of a summary, which {@link RollupReader#select} can leave unread. */
  default void encodeDetails(S summary, ByteOutput out) {}

  /** Adds encoded details to a summary, after {@link #decode} has added the rest. */
  default void decodeDetails(ByteInput in, S summary) {}

  /**
   * Shrinks the summary of a slice that is wider than the resolution. If that loses information,
   * queries must use {@link RollupReader#select} and prefer the slice's parts where they need it.
   */
  default void reduceWide(S summary) {}

  /** The pages that can have something to summarize. Others are not opened. */
  default Candidates pages() {
    return Candidates.ALL;
  }

  /**
   * Whether every reader of the stored slices omits the entries of services outside its snapshot's
   * scope. Otherwise a scoped query gets no slices, and scans the visible rows.
   */
  default boolean supportsScopes() {
    return false;
  }

  /** Whether the rollups are built only once a query has asked for them, because they cost much. */
  default boolean isOnDemand() {
    return false;
  }

  /** Whether the rollups of many partitions are merged. Pointless if summaries grow with rows. */
  default boolean isMerged() {
    return true;
  }

  /** The width of the narrowest slices: 10 s, 1 min, 5 min or 1 h. */
  default Duration resolution() {
    return Duration.ofSeconds(10);
  }

  /** A slice keeps its narrower parts only if they take at most this many bytes per row. */
  default double partBytesPerRow() {
    return Summaries.PART_BYTES_PER_ROW;
  }

  /**
   * As {@link #partBytesPerRow}, once the partition is thinned. Dropping parts must lose no count.
   */
  default double frozenPartBytesPerRow() {
    return partBytesPerRow();
  }
}

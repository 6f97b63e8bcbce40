package io.heliograph.storage.rollup;

import java.util.List;

/**
 * Merges and encodes the summaries of slices. An encoded summary consists of tables, which queries
 * read separately. Thread-safe.
 */
public interface Summaries<S> {

  /** The default of {@link #partBytesPerRow}. A stored row takes about 40 bytes. */
  double PART_BYTES_PER_ROW = 0.5;

  S create();

  /** Adds {@code other} to a summary, without changing it. */
  void merge(S summary, S other);

  List<SliceTable> encode(S summary);

  /** Encodes the sum of narrower slices, and may change it. */
  default List<SliceTable> encodeWide(S summary) {
    return encode(summary);
  }

  /** Adds an encoded summary to a summary. */
  void decode(List<SliceTable> tables, S summary);

  /**
   * Whether the newest parts stay even above {@link #partBytesPerRow}; see {@link SlicePruning}.
   */
  default boolean keepsLargeParts() {
    return false;
  }

  /** Above this size, the growing rollups of the kind lose their large parts early. */
  default long growingBytes() {
    return 32L << 20;
  }

  /** A slice keeps its parts if they take at most this many bytes per row. */
  default double partBytesPerRow() {
    return PART_BYTES_PER_ROW;
  }
}

package io.heliograph.storage.sample;

import io.heliograph.storage.origin.OriginEntry;
import io.heliograph.storage.page.PageReader;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The part of some rows that a sample has. Immutable.
 *
 * @param omitted the units of the other rows, if another fragment of such a trace can be in the
 *     sample. See {@link WholeUnits}
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record Selection(List<Chosen> rows, long[] omitted) {

  /** The memory of a row besides its message. It includes a part of a shared resource. */
  private static final int ROW_BYTES = 300;

  record Chosen(Sampler.Row row, int boost) {

    long sizeBytes() {
      // A large resource counts for each row, because each row may have its own.
      long originBytes = (long) row.resource().length + row.scope().length;
      return ROW_BYTES + row.item().length + Math.max(0, originBytes - OriginEntry.USUAL_BYTES_MAX);
    }
  }

  /**
   * Chooses among the rows of a page, which may itself be a denser sample.
   *
   * @param boosts one per row
   */
  static Selection of(Sampler sampler, PageReader page, byte[] boosts, int shift) {
    long[] units = sampler.units(page);
    IntStream.Builder included = IntStream.builder();
    LongStream.Builder omitted = LongStream.builder();
    long lastOmitted = -1;
    for (int row = 0; row < units.length; row++) {
      if (Inclusion.includes(units[row], boosts[row], shift)) {
        included.add(row);
      } else if (units[row] != lastOmitted && sampler.hasTraces() && matters(units[row], shift)) {
        lastOmitted = units[row];
        omitted.add(lastOmitted);
      }
    }
    int[] rows = included.build().toArray();
    List<Sampler.Row> copies = rows.length == 0 ? List.of() : sampler.copy(page, rows);
    return new Selection(
        IntStream.range(0, rows.length)
            .mapToObj(i -> new Chosen(copies.get(i), boosts[rows[i]]))
            .toList(),
        omitted.build().toArray());
  }

  /** Whether any fragment of a trace can be in a sample. */
  static boolean matters(long unit, int shift) {
    return Inclusion.includes(unit, Inclusion.TRACE_BOOST_MAX, shift);
  }

  long sizeBytes() {
    return rows.stream().mapToLong(Chosen::sizeBytes).sum() + (long) Long.BYTES * omitted.length;
  }
}

package io.heliograph.query.explain.compare;

import io.heliograph.query.explain.compare.ColumnCounts.ValueCount;
import io.heliograph.storage.count.TypedValue;
import java.util.HashMap;
import java.util.Map;

/**
 * The counts of a field over all pages. All counts are {@link TwoCounts}. Confined to the thread
 * that reads.
 */
final class FieldTotals {

  /** Bytes of memory that a field and a value take beside the value's own, about. */
  private static final long FIELD_BYTES = 400;

  private static final long VALUE_BYTES = 160;

  /** From which on values are forgotten; the few that may be telling take less. */
  private static final long FULL_BYTES = 1 << 20;

  /** A value's totals. */
  static final class ValueTotals {
    private long counts;

    /** How many items were missed at most in the pages that counted the value. */
    private long missed;

    long counts() {
      return counts;
    }
  }

  private final Map<TypedValue, ValueTotals> values = new HashMap<>();
  private final LongCounts cells = new LongCounts();
  private long items;
  private long missed;
  private long sizeBytes = FIELD_BYTES;
  private long fullBytes = FULL_BYTES;

  /**
   * Adds what was counted in a page.
   *
   * @param all how many items there are until now
   */
  void add(ColumnCounts page, long all) {
    items += page.items();
    missed += page.missed();
    for (ValueCount value : page.values()) {
      ValueTotals totals = values.get(value.value());
      if (totals == null) {
        totals = new ValueTotals();
        values.put(value.value(), totals);
        sizeBytes += sizeBytes(value.value());
      }
      totals.counts += value.counts();
      totals.missed += page.missed();
    }
    page.cells().forEach(cells::add);
    if (sizeBytes > fullBytes) {
      forget(all);
      fullBytes = Math.max(FULL_BYTES, 2 * sizeBytes);
    }
  }

  private static long sizeBytes(TypedValue value) {
    return VALUE_BYTES + value.bytes().length();
  }

  /**
   * Forgets the values that aren't telling until now. One that will be is in later pages, and then
   * has been missed in those before.
   */
  private void forget(long all) {
    long greatest = 0;
    for (var counted = values.entrySet().iterator(); counted.hasNext(); ) {
      var value = counted.next();
      long counts = value.getValue().counts;
      if (TypedValue.areBytes(value.getKey().type()) && !Frequency.isTelling(counts, all)) {
        greatest = TwoCounts.greatest(greatest, counts);
        sizeBytes -= sizeBytes(value.getKey());
        counted.remove();
      }
    }
    missed += greatest;
    for (ValueTotals kept : values.values()) {
      kept.missed += greatest;
    }
  }

  /** How many items have the field. */
  long items() {
    return items;
  }

  /** The values that were counted. */
  Map<TypedValue, ValueTotals> values() {
    return values;
  }

  /** How many items may have a value in the pages that didn't count it, at most. */
  long missed(ValueTotals value) {
    return missed - value.missed;
  }

  /** Takes the exact count of a value. */
  void correct(TypedValue value, long counts) {
    ValueTotals totals = new ValueTotals();
    totals.counts = counts;
    totals.missed = missed;
    values.put(value, totals);
  }

  /** Numbers that are too many to be among the values, by {@link NumberCells}. */
  LongCounts cells() {
    return cells;
  }

  long sizeBytes() {
    return sizeBytes + cells.sizeBytes();
  }
}

package io.heliograph.storage.count;

import io.heliograph.storage.attribute.LevelItems;
import io.heliograph.storage.attribute.ValueRows;
import io.heliograph.storage.attribute.Values;
import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.BytesDictionary;
import java.util.Arrays;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Sums weights by column value. It works on {@link ValueCodes}, so only reported values are copied
 * out of the page. Values with zero weight are not reported. Confined to one thread.
 */
public final class ValueCounter {

  private static final int UNKNOWN = -1;
  private static final int NOT_WANTED = -2;

  /** Filters byte strings before they are copied. Called at most once per entry with a weight. */
  @FunctionalInterface
  public interface EntryFilter {

    EntryFilter ALL = (column, entry) -> true;

    boolean test(BytesColumn column, int entry);
  }

  private final EntryFilter filter;
  private final ObjLongConsumer<TypedValue> sink;

  /**
   * @param sink receives a value and the sum of its weights
   */
  public ValueCounter(EntryFilter filter, ObjLongConsumer<TypedValue> sink) {
    this.filter = filter;
    this.sink = sink;
  }

  /** Returns value weights that give the weight of each row to its first value. */
  public static long[] firstOfEach(Values values, long[] ofRows) {
    int[] first = values.rows().firstValues(values.count());
    long[] weights = new long[values.count()];
    for (int row = 0; row < ofRows.length; row++) {
      if (ofRows[row] != 0 && first[row] != ValueRows.NOTHING) {
        weights[first[row]] += ofRows[row];
      }
    }
    return weights;
  }

  /**
   * Counts every occurrence of a value. A byte string that occurs in several column entries is
   * reported once per entry.
   *
   * @param weights the weight of each value
   */
  public void count(Values values, long[] weights) {
    ValueCodes codes = new ValueCodes(values);
    long[] sums = new long[codes.limit()];
    for (int index = 0; index < weights.length; index++) {
      if (weights[index] != 0) {
        sums[codes.code(index)] += weights[index];
      }
    }
    BytesColumn entries = codes.entries();
    for (int code = 0; code < codes.size(); code++) {
      if (sums[code] != 0 && (entries == null || filter.test(entries, code))) {
        sink.accept(codes.value(code), sums[code]);
      }
    }
  }

  /**
   * Counts a value once per owner, however often the owner has it. Each value is reported once.
   *
   * @param owners the owner of each value, as numbered by {@link LevelItems}; an owner's values are
   *     adjacent
   * @param weights the weight of each owner
   */
  public void countOwners(ValueCodes codes, int[] owners, long[] weights) {
    Representatives representatives = new Representatives(codes);
    long[] sums = new long[codes.limit()];
    int[] lastOwners = new int[sums.length];
    Arrays.fill(lastOwners, UNKNOWN);
    for (int index = 0; index < owners.length; index++) {
      int owner = owners[index];
      int code = weights[owner] == 0 ? NOT_WANTED : representatives.of(codes.code(index));
      if (code != NOT_WANTED && lastOwners[code] != owner) {
        lastOwners[code] = owner;
        sums[code] += weights[owner];
      }
    }
    for (int code = 0; code < codes.size(); code++) {
      if (sums[code] != 0) {
        sink.accept(codes.value(code), sums[code]);
      }
    }
  }

  /** Maps all entries with equal bytes to the code of the first one seen. */
  private final class Representatives {

    private final @Nullable BytesColumn entries;
    private final BytesDictionary distinct = new BytesDictionary();
    private final int[] byEntry;
    private final int[] byDistinct;

    Representatives(ValueCodes codes) {
      entries = codes.entries();
      byEntry = new int[entries == null ? 0 : entries.entryCount()];
      byDistinct = new int[byEntry.length];
      Arrays.fill(byEntry, UNKNOWN);
    }

    int of(int code) {
      if (entries == null) {
        return code;
      }
      if (byEntry[code] == UNKNOWN) {
        byEntry[code] = filter.test(entries, code) ? find(entries, code) : NOT_WANTED;
      }
      return byEntry[code];
    }

    private int find(BytesColumn column, int entry) {
      int sizeBefore = distinct.size();
      int number = distinct.add(column.data(), column.start(entry), column.length(entry));
      if (number == sizeBefore) {
        byDistinct[number] = entry;
      }
      return byDistinct[number];
    }
  }
}

package io.heliograph.storage.count;

import io.heliograph.storage.attribute.ValueType;
import io.heliograph.storage.attribute.Values;
import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.table.LongNumbers;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A dictionary encoding of a column of any type, so that values are grouped without allocating an
 * object per value.
 *
 * <p>The code of a byte string is its entry in the column, so equal strings may have different
 * codes. Other values get their codes in order of first request. Confined to one thread.
 */
public final class ValueCodes {

  private final ValueType type;
  private final @Nullable BytesColumn entries;

  /** For each value: its dictionary entry, or its {@link TypedValue#number}. */
  private final long[] keys;

  private final LongNumbers numbers = new LongNumbers();

  public ValueCodes(Values values) {
    type = values.type();
    entries =
        switch (values) {
          case Values.Text text -> text.column();
          case Values.Binary binary -> binary.column();
          case Values.Longs _, Values.Doubles _, Values.Flags _, Values.Empty _ -> null;
        };
    keys = entries == null ? numbers(values) : entries.entriesOfValues();
  }

  private static long[] numbers(Values values) {
    if (values instanceof Values.Longs longs) {
      return longs.column().toArray();
    }
    long[] numbers = new long[values.count()];
    if (values instanceof Values.Doubles doubles) {
      Arrays.setAll(numbers, doubles.column()::bitsAt);
    } else if (values instanceof Values.Flags flags) {
      Arrays.setAll(numbers, i -> flags.column().at(i) ? 1 : 0);
    }
    return numbers;
  }

  /** The column of byte strings; null if the values are of another type. */
  public @Nullable BytesColumn entries() {
    return entries;
  }

  /** The code of the value at an index of the column. */
  public int code(int index) {
    return entries == null ? numbers.number(keys[index]) : (int) keys[index];
  }

  /** The {@link TypedValue#number} of the value at an index; not for byte strings. */
  public long number(int index) {
    return keys[index];
  }

  /** The exclusive upper bound of the codes assigned so far. */
  public int size() {
    return entries == null ? numbers.size() : entries.entryCount();
  }

  /** The exclusive upper bound of all possible codes. */
  int limit() {
    return entries == null ? keys.length : entries.entryCount();
  }

  public TypedValue value(int code) {
    return entries == null
        ? TypedValue.of(type, numbers.key(code))
        : TypedValue.of(type, entries.entry(code));
  }
}

package io.heliograph.logindex.record;

import io.heliograph.storage.attribute.ValueType;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowRanks;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.page.codec.StoredIntegers;
import org.jspecify.annotations.Nullable;

/**
 * The type of each body in a page, and its index in that type's column. Does no per-row work if all
 * bodies have one type. Confined to the reading thread.
 */
final class BodyTypes {

  private static final int TYPES = ValueType.values().length;

  private final LongColumn codes;
  private final int[] counts = new int[TYPES];
  private final @Nullable ValueType common;

  /** By type: the ranks among the rows with such a body. Built on first use. */
  private final @Nullable RowRanks[] ranks = new RowRanks[TYPES];

  BodyTypes(LongColumn codes) {
    this.codes = codes;
    codes.scan(
        new StoredIntegers.Visitor() {
          @Override
          public void run(long code, int from, int to) {
            counts[(int) code] += to - from;
          }

          @Override
          public void block(long[] block, int size, int first) {
            for (int i = 0; i < size; i++) {
              counts[(int) block[i]]++;
            }
          }
        });
    int first = codes.count() == 0 ? ValueType.ABSENT.code() : (int) codes.at(0);
    this.common = counts[first] == codes.count() ? ValueType.of(first) : null;
  }

  int rowCount() {
    return codes.count();
  }

  /** The number of bodies of a type. */
  int count(ValueType type) {
    return counts[type.code()];
  }

  ValueType of(int row) {
    return common == null ? ValueType.of((int) codes.at(row)) : common;
  }

  /** The index of a row's body in the column of its type. */
  int rank(int row) {
    if (common != null) {
      return row;
    }
    ValueType type = of(row);
    RowRanks ofType = ranks[type.code()];
    if (ofType == null) {
      ofType = new RowRanks(rows(type));
      ranks[type.code()] = ofType;
    }
    return ofType.of(row);
  }

  /** The rows whose body has a type. */
  RowSet rows(ValueType type) {
    return codes.between(type.code(), type.code());
  }
}

package io.heliograph.storage.aggregate;

import io.heliograph.base.encoding.Growth;
import io.heliograph.storage.page.RowCodes;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.table.LongNumbers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Groups the selected rows of a page by their codes in several columns. A caller resolves each
 * group to its labels once, and then needs only array accesses per row.
 *
 * <p>While there are few possible combinations, a group's number is computed from its codes, so
 * some numbers have no rows. Otherwise the combinations that occur are numbered from 0. An instance
 * reuses its arrays from page to page. Confined to one thread.
 */
public final class GroupNumbers {

  /** Numbers are computed if there are at most this many, plus one for every two rows. */
  private static final int ALWAYS_COMPUTED = 64;

  /** A direct table of all combinations may have this many slots per row; above, a hash table. */
  private static final int SLOTS_PER_ROW_MAX = 8;

  private static final int SLOTS_ALWAYS_DIRECT = 1_024;

  /** Maps the groups after a split to the groups before it, and to their codes. */
  private record Split(IntUnaryOperator parents, IntUnaryOperator codes) {}

  private final List<Split> splits = new ArrayList<>();
  private RowSet selected = RowSet.none(0);
  private int size;
  private int limit;
  private int[] groups = {};
  private int[] buffer = {};

  /* Computed on first use. */
  private int @Nullable [] rows;
  private int @Nullable [] sizes;
  private int @Nullable [] used;
  private int @Nullable [] firstRows;

  /**
   * Starts a page, with all selected rows in group 0.
   *
   * @param pageRows must not be modified while the groups are in use
   */
  public void select(RowSet pageRows) {
    selected = pageRows;
    size = pageRows.count();
    if (size > groups.length) {
      groups = new int[Growth.size(groups.length, size)];
      buffer = new int[groups.length];
    }
    Arrays.fill(groups, 0, size, 0);
    splits.clear();
    rows = null;
    setLimit(1);
  }

  private void setLimit(int groupLimit) {
    limit = groupLimit;
    sizes = null;
    used = null;
    firstRows = null;
  }

  /**
   * Splits the groups by another column.
   *
   * @param codeCount greater than the codes of all selected rows
   * @return maps a group that has rows to its code, also after further splits
   */
  public IntUnaryOperator split(RowCodes codes, int codeCount) {
    OptionalInt constant = codes.constant();
    if (constant.isPresent()) {
      // A page often has one service, and so one value of most resource attributes.
      return _ -> constant.getAsInt();
    }
    codes.read(selected, buffer);
    return split(buffer, codeCount);
  }

  /** Like {@link #split(RowCodes, int)}, with the codes of the selected rows only, in order. */
  public IntUnaryOperator split(int[] codes, int codeCount) {
    long slots = (long) limit * codeCount;
    splits.add(
        slots <= ALWAYS_COMPUTED + size / 2 ? compute(codes, codeCount) : number(codes, codeCount));
    int index = splits.size() - 1;
    return group -> code(index, group);
  }

  private int code(int split, int group) {
    int number = group;
    for (int later = splits.size() - 1; later > split; later--) {
      number = splits.get(later).parents.applyAsInt(number);
    }
    return splits.get(split).codes.applyAsInt(number);
  }

  private Split compute(int[] codes, int codeCount) {
    if (limit == 1) {
      System.arraycopy(codes, 0, groups, 0, size);
    } else {
      appendDigit(groups, size, codes, codeCount);
    }
    setLimit(limit * codeCount);
    return new Split(group -> group / codeCount, group -> group % codeCount);
  }

  private static void appendDigit(int[] numbers, int count, int[] digits, int radix) {
    for (int i = 0; i < count; i++) {
      numbers[i] = numbers[i] * radix + digits[i];
    }
  }

  private Split number(int[] codes, int codeCount) {
    long slots = (long) limit * codeCount;
    if (slots <= SLOTS_ALWAYS_DIRECT + (long) SLOTS_PER_ROW_MAX * size) {
      appendDigit(groups, size, codes, codeCount);
      int[] keys = new int[(int) Math.min(slots, size)];
      setLimit(renumber(groups, size, new int[(int) slots], keys));
      return new Split(group -> keys[group] / codeCount, group -> keys[group] % codeCount);
    }
    LongNumbers pairs = new LongNumbers();
    for (int i = 0; i < size; i++) {
      groups[i] = pairs.number((long) groups[i] << Integer.SIZE | codes[i]);
    }
    setLimit(pairs.size());
    return new Split(
        group -> (int) (pairs.key(group) >>> Integer.SIZE), group -> (int) pairs.key(group));
  }

  /**
   * Replaces keys by consecutive numbers, and returns how many distinct keys there are.
   *
   * @param table by key: its number plus one, or 0 if not yet seen
   * @param distinct receives the key of each number
   */
  private static int renumber(int[] keys, int count, int[] table, int[] distinct) {
    int found = 0;
    for (int i = 0; i < count; i++) {
      int key = keys[i];
      if (table[key] == 0) {
        distinct[found] = key;
        table[key] = ++found;
      }
      keys[i] = table[key] - 1;
    }
    return found;
  }

  /** The selected rows; read-only. */
  public RowSet selected() {
    return selected;
  }

  /** The number of selected rows. */
  public int size() {
    return size;
  }

  /** The selected row with this rank. */
  public int row(int rank) {
    if (size == selected.size()) {
      return rank;
    }
    if (rows == null) {
      rows = selected.toArray();
    }
    return rows[rank];
  }

  /** The group of each selected row, in the first {@link #size} elements; read-only. */
  public int[] groups() {
    return groups;
  }

  /** The exclusive upper bound of the group numbers. */
  public int limit() {
    return limit;
  }

  /** The groups that have rows, ascending; read-only. */
  public int[] used() {
    if (used == null) {
      used = positionsOfPositive(sizes());
    }
    return used;
  }

  private static int[] positionsOfPositive(int[] counts) {
    int[] positions = new int[counts.length];
    int found = 0;
    for (int i = 0; i < counts.length; i++) {
      positions[found] = i;
      found += -counts[i] >>> (Integer.SIZE - 1);
    }
    return Arrays.copyOf(positions, found);
  }

  /** The number of rows in each group; read-only. */
  public int[] sizes() {
    if (sizes == null) {
      sizes = new int[limit];
      count(0, size, sizes);
    }
    return sizes;
  }

  /** Adds the selected rows with the ranks {@code [from, to)} to the counts of their groups. */
  public void count(int from, int to, int[] counts) {
    if (limit == 1) {
      counts[0] += to - from;
      return;
    }
    int[] numbers = groups;
    // Adjacent rows often share a group, and each increment would wait for the previous one.
    int quarter = (to - from) / 4;
    for (int rank = from; rank < from + quarter; rank++) {
      counts[numbers[rank]]++;
      counts[numbers[rank + quarter]]++;
      counts[numbers[rank + 2 * quarter]]++;
      counts[numbers[rank + 3 * quarter]]++;
    }
    for (int rank = from + 4 * quarter; rank < to; rank++) {
      counts[numbers[rank]]++;
    }
  }

  /** The first row of a group that has rows. */
  public int firstRow(int group) {
    if (firstRows == null) {
      firstRows = new int[limit];
      for (int rank = size - 1; rank >= 0; rank--) {
        firstRows[groups[rank]] = row(rank);
      }
    }
    return firstRows[group];
  }
}

package io.heliograph.storage.aggregate;

import static java.util.Objects.checkIndex;

import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.table.LongNumbers;
import java.util.Arrays;

/**
 * Numbers the combinations of codes that occur in the selected rows of one page, from 0 and in the
 * order of their first rows. A caller resolves each group to its labels once, at {@link #firstRow},
 * and then needs only array accesses per row. Confined to one thread.
 */
public final class GroupNumbers {

  /** A direct table of all combinations may have this many slots per row; above, a hash table. */
  private static final int SLOTS_PER_ROW_MAX = 8;

  private static final int SLOTS_ALWAYS_DIRECT = 1_024;

  private final int[] rows;
  private final int[] groups;
  private int[] firstRows;
  private int count;

  /** Starts with all selected rows in one group; there is no group if no row is selected. */
  public GroupNumbers(RowSet selected) {
    rows = selected.toArray();
    groups = new int[rows.length];
    count = Math.min(1, rows.length);
    firstRows = Arrays.copyOf(rows, count);
  }

  /**
   * Splits the groups by another column.
   *
   * @param codeByRow the code of each row, at least 0 and less than {@code codeCount} for the
   *     selected rows; other rows are not read
   * @return this
   */
  public GroupNumbers split(int[] codeByRow, int codeCount) {
    if (codeCount > 1) {
      long slots = (long) count * codeCount;
      firstRows = new int[(int) Math.min(slots, rows.length)];
      boolean isSmall = slots <= SLOTS_ALWAYS_DIRECT + (long) SLOTS_PER_ROW_MAX * rows.length;
      count =
          isSmall
              ? splitDirectly(codeByRow, codeCount, new int[(int) slots])
              : splitByHash(codeByRow, codeCount);
    }
    return this;
  }

  /**
   * @param table indexed by combination: its new group number plus one, or 0 if not yet seen
   */
  private int splitDirectly(int[] codeByRow, int codeCount, int[] table) {
    int found = 0;
    for (int i = 0; i < rows.length; i++) {
      int slot = groups[i] * codeCount + checkIndex(codeByRow[rows[i]], codeCount);
      int number = table[slot];
      if (number == 0) {
        firstRows[found] = rows[i];
        number = ++found;
        table[slot] = number;
      }
      groups[i] = number - 1;
    }
    return found;
  }

  private int splitByHash(int[] codeByRow, int codeCount) {
    LongNumbers numbers = new LongNumbers();
    for (int i = 0; i < rows.length; i++) {
      int found = numbers.size();
      groups[i] =
          numbers.number((long) groups[i] * codeCount + checkIndex(codeByRow[rows[i]], codeCount));
      if (groups[i] == found) {
        firstRows[found] = rows[i];
      }
    }
    return numbers.size();
  }

  /** The number of groups. */
  public int count() {
    return count;
  }

  /** The selected rows in ascending order; read-only. */
  public int[] rows() {
    return rows;
  }

  /** The group of each of {@link #rows}; read-only, and changed by {@link #split}. */
  public int[] groups() {
    return groups;
  }

  /** The first row of a group. */
  public int firstRow(int group) {
    return firstRows[checkIndex(group, count)];
  }

  /** The number of rows in each group. */
  public int[] sizes() {
    if (count == 1) {
      return new int[] {rows.length};
    }
    int[] sizes = new int[count];
    for (int group : groups) {
      sizes[group]++;
    }
    return sizes;
  }
}

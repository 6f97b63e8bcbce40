package io.heliograph.storage.page;

import java.util.Arrays;

/**
 * Divides the values of a column into groups that queries read separately.
 *
 * @param groupOfValue for each value, from 0 to below {@code count}; not copied
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record ValueGroups(int[] groupOfValue, int count) {
  /**
   * The position of each entry of a column in a stable order by group. The entries that several
   * groups share are moved to the first group, so that a reader finds them in one place.
   */
  int[] positions(BytesColumn column) {
    int[] positions = new int[column.entryCount()];
    Arrays.fill(positions, -1);
    for (int value = 0; value < column.count(); value++) {
      int entry = column.entryOf(value);
      int group = groupOfValue[value];
      positions[entry] = positions[entry] < 0 || positions[entry] == group ? group : 0;
    }
    int[] next = new int[count + 1];
    for (int group : positions) {
      next[group + 1]++;
    }
    for (int group = 1; group < count; group++) {
      next[group] += next[group - 1];
    }
    for (int entry = 0; entry < positions.length; entry++) {
      positions[entry] = next[positions[entry]]++;
    }
    return positions;
  }
}

package io.heliograph.metricstore.compaction;

import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesIndex;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * The distinct parts of several indexes, sorted by their bytes, and a mapping from each index's
 * ordinals to the merged ordinals. Confined to one thread.
 */
final class MergedParts {

  /** A part with its source index and ordinal. */
  // Used only while numbering the parts.
  @SuppressWarnings("ArrayRecordComponent")
  private record Origin(byte[] part, int index, int ordinal) {}

  private final byte[][][] parts = new byte[PartKind.COUNT][][];
  private final int[][][] mapped;

  /**
   * @param used the ordinals to include, by index and kind
   */
  MergedParts(List<SeriesIndex> indexes, List<boolean[][]> used) {
    mapped = new int[indexes.size()][PartKind.COUNT][];
    for (PartKind kind : PartKind.all()) {
      List<Origin> origins = new ArrayList<>();
      for (int i = 0; i < indexes.size(); i++) {
        boolean[] ofIndex = used.get(i)[kind.index()];
        mapped[i][kind.index()] = new int[ofIndex.length];
        for (int ordinal = 0; ordinal < ofIndex.length; ordinal++) {
          if (ofIndex[ordinal]) {
            origins.add(new Origin(indexes.get(i).part(kind, ordinal), i, ordinal));
          }
        }
      }
      origins.sort(Comparator.comparing(Origin::part, Arrays::compareUnsigned));
      parts[kind.index()] = number(kind, origins);
    }
  }

  /** Numbers the sorted parts and returns them without duplicates. */
  private byte[][] number(PartKind kind, List<Origin> origins) {
    byte[][] distinct = new byte[origins.size()][];
    int count = 0;
    for (Origin origin : origins) {
      if (count == 0 || !Arrays.equals(distinct[count - 1], origin.part)) {
        distinct[count++] = origin.part;
      }
      mapped[origin.index][kind.index()][origin.ordinal] = count - 1;
    }
    return Arrays.copyOf(distinct, count);
  }

  int count(PartKind kind) {
    return parts[kind.index()].length;
  }

  byte[] part(PartKind kind, int ordinal) {
    return parts[kind.index()][ordinal];
  }

  int map(int index, PartKind kind, int ordinal) {
    return mapped[index][kind.index()][ordinal];
  }
}

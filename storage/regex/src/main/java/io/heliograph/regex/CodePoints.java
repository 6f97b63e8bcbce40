package io.heliograph.regex;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A set of code points. Immutable. */
final class CodePoints {

  static final CodePoints ALL = range(0, Character.MAX_CODE_POINT);

  /**
   * The first and last code point of each range. Ranges are ascending, disjoint and not adjacent.
   */
  private final int[] bounds;

  /** The cached result of {@link #ignoringCase}; threads that don't see it compute an equal one. */
  private @Nullable CodePoints folded;

  private CodePoints(int[] bounds) {
    this.bounds = bounds;
  }

  static CodePoints range(int first, int last) {
    return new CodePoints(new int[] {first, last});
  }

  /** Collects ranges in any order. Confined to one thread. */
  static final class Builder {

    /** The first code point in the upper half, the last one in the lower. */
    private long[] ranges = new long[8];

    private int count;

    Builder add(int first, int last) {
      if (count == ranges.length) {
        ranges = Arrays.copyOf(ranges, 2 * count);
      }
      ranges[count++] = (long) first << 32 | last;
      return this;
    }

    Builder add(CodePoints points) {
      for (int i = 0; i < points.bounds.length; i += 2) {
        add(points.bounds[i], points.bounds[i + 1]);
      }
      return this;
    }

    CodePoints build() {
      Arrays.sort(ranges, 0, count);
      int[] bounds = new int[2 * count];
      int length = 0;
      for (int i = 0; i < count; i++) {
        int first = (int) (ranges[i] >>> 32);
        int last = (int) ranges[i];
        if (length > 0 && first <= bounds[length - 1] + 1) {
          bounds[length - 1] = Math.max(bounds[length - 1], last);
        } else {
          bounds[length++] = first;
          bounds[length++] = last;
        }
      }
      return new CodePoints(Arrays.copyOf(bounds, length));
    }
  }

  /** All code points that are not in this set. */
  CodePoints complement() {
    Builder others = new Builder();
    int next = 0;
    for (int i = 0; i < bounds.length; i += 2) {
      if (bounds[i] > next) {
        others.add(next, bounds[i] - 1);
      }
      next = bounds[i + 1] + 1;
    }
    if (next <= Character.MAX_CODE_POINT) {
      others.add(next, Character.MAX_CODE_POINT);
    }
    return others.build();
  }

  CodePoints without(CodePoints others) {
    return new Builder().add(complement()).add(others).build().complement();
  }

  /** The code points from {@code first} to {@code last}. */
  CodePoints within(int first, int last) {
    return without(range(first, last).complement());
  }

  /** This set, with all case variants added. */
  CodePoints ignoringCase() {
    CodePoints known = folded;
    if (known == null) {
      Builder all = new Builder().add(this);
      for (int i = 0; i < bounds.length; i += 2) {
        CaseFolding.addVariants(bounds[i], bounds[i + 1], all);
      }
      known = all.build();
      folded = known;
    }
    return known;
  }

  /** Number of ranges. */
  int rangeCount() {
    return bounds.length / 2;
  }

  /** The number of code points. */
  int size() {
    int size = 0;
    for (int i = 0; i < bounds.length; i += 2) {
      size += bounds[i + 1] - bounds[i] + 1;
    }
    return size;
  }

  /** All code points, ascending. */
  int[] toArray() {
    int[] points = new int[size()];
    int count = 0;
    for (int i = 0; i < bounds.length; i += 2) {
      for (int point = bounds[i]; point <= bounds[i + 1]; point++) {
        points[count++] = point;
      }
    }
    return points;
  }

  /** The lowest code point. The set must not be empty. */
  int first() {
    return bounds[0];
  }

  boolean contains(int codePoint) {
    return containsAll(codePoint, codePoint);
  }

  boolean containsAll(int first, int last) {
    int range = rangeFrom(first);
    return range < bounds.length && bounds[range] <= first && last <= bounds[range + 1];
  }

  boolean containsAny(int first, int last) {
    int range = rangeFrom(first);
    return range < bounds.length && bounds[range] <= last;
  }

  /** The end of the run of code points that have the same membership as {@code codePoint}. */
  int endOfRun(int codePoint) {
    int range = rangeFrom(codePoint);
    if (range >= bounds.length) {
      return Character.MAX_CODE_POINT;
    }
    return bounds[range] <= codePoint ? bounds[range + 1] : bounds[range] - 1;
  }

  /** The index of the first range that ends at or after {@code codePoint}. */
  private int rangeFrom(int codePoint) {
    int low = 0;
    int high = bounds.length / 2;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (bounds[2 * middle + 1] < codePoint) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return 2 * low;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof CodePoints that && Arrays.equals(bounds, that.bounds);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(bounds);
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder("[");
    for (int i = 0; i < bounds.length; i += 2) {
      text.append(String.format(" %x-%x", bounds[i], bounds[i + 1]));
    }
    return text.append(" ]").toString();
  }
}

package io.heliograph.metricstore.index;

import java.util.Arrays;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.RoaringBitmap;

/** An append-only list of ascending part ordinals. Confined to one thread. */
final class PartList implements TermLookup.Parts {

  private static final int ARRAY_SIZE_MAX = 64;

  private int[] array = new int[4];
  private int size;

  /** Replaces the array once the list is long. */
  private @Nullable RoaringBitmap largeList;

  static PartList of(int part) {
    PartList list = new PartList();
    list.add(part);
    return list;
  }

  int size() {
    return size;
  }

  /** Appends an ordinal, unless it repeats the last one. */
  void add(int part) {
    if (size > 0 && last() == part) {
      return;
    }
    if (size == ARRAY_SIZE_MAX) {
      largeList = toBitmap();
      array = new int[0];
    }
    RoaringBitmap bitmap = largeList;
    if (bitmap != null) {
      bitmap.add(part);
    } else {
      if (size == array.length) {
        array = Arrays.copyOf(array, 2 * size);
      }
      array[size] = part;
    }
    size++;
  }

  private int last() {
    RoaringBitmap bitmap = largeList;
    return bitmap == null ? array[size - 1] : bitmap.last();
  }

  @Override
  public void forEach(IntConsumer visitor) {
    RoaringBitmap bitmap = largeList;
    if (bitmap != null) {
      bitmap.forEach((int part) -> visitor.accept(part));
      return;
    }
    for (int i = 0; i < size; i++) {
      visitor.accept(array[i]);
    }
  }

  @Override
  public boolean anyMatch(IntPredicate test) {
    RoaringBitmap bitmap = largeList;
    if (bitmap == null) {
      return TermLookup.Parts.super.anyMatch(test);
    }
    // The newest parts are the most likely to have points in a query's range.
    for (var parts = bitmap.getReverseIntIterator(); parts.hasNext(); ) {
      if (test.test(parts.next())) {
        return true;
      }
    }
    return false;
  }

  @Override
  public int count() {
    return size;
  }

  /** The ordinals as a bitmap, which may be shared with this list. */
  RoaringBitmap toBitmap() {
    RoaringBitmap bitmap = largeList;
    return bitmap != null ? bitmap : RoaringBitmap.bitmapOf(Arrays.copyOf(array, size));
  }
}

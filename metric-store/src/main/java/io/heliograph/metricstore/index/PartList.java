package io.heliograph.metricstore.index;

import java.util.Arrays;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.RoaringBitmap;

/** An append-only list of ascending part ordinals. Confined to one thread. */
final class PartList implements TermLookup.Parts {

  private static final int FEW = 64;

  private int[] few = new int[4];
  private int size;

  /** Replaces the array once the list is long. */
  private @Nullable RoaringBitmap many;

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
    if (size == FEW) {
      many = toBitmap();
      few = new int[0];
    }
    RoaringBitmap bitmap = many;
    if (bitmap != null) {
      bitmap.add(part);
    } else {
      if (size == few.length) {
        few = Arrays.copyOf(few, 2 * size);
      }
      few[size] = part;
    }
    size++;
  }

  private int last() {
    RoaringBitmap bitmap = many;
    return bitmap == null ? few[size - 1] : bitmap.last();
  }

  @Override
  public void forEach(IntConsumer visitor) {
    RoaringBitmap bitmap = many;
    if (bitmap != null) {
      bitmap.forEach((int part) -> visitor.accept(part));
      return;
    }
    for (int i = 0; i < size; i++) {
      visitor.accept(few[i]);
    }
  }

  /** The ordinals as a bitmap, which may be shared with this list. */
  RoaringBitmap toBitmap() {
    RoaringBitmap bitmap = many;
    return bitmap != null ? bitmap : RoaringBitmap.bitmapOf(Arrays.copyOf(few, size));
  }
}

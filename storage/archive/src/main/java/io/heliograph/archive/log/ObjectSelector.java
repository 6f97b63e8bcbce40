package io.heliograph.archive.log;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the object from which one reader of the shipped log gets its next frame.
 *
 * <p>The objects may overlap, leave holes or be corrupt, and a frame must be reported as lost only
 * if no object has it. Of the objects that cover the reader's offset, this class prefers the one
 * that extends farthest, and tries the others if that fails.
 *
 * <p>Example: A covers the offsets [0, 100), B [50, 200) and C [250, 300). At offset 60, B is
 * chosen. If B is corrupt from 60 to 120, the reader records that gap, and gets A instead. At 100,
 * no object has the frame, and {@link #nextChance} is 120. At 200 there is a hole, and the next
 * chance is 250.
 *
 * <p>Confined to the reader's thread.
 */
final class ObjectSelector {

  /** The number of objects to prefetch for a reader. */
  private static final int PREFETCH_COUNT = 8;

  /** Sorted by first offset. */
  private final List<ShippedObject> objects;

  /** Objects that should have the frame at the offset, but lack it. */
  private final List<ShippedObject> incomplete = new ArrayList<>();

  /**
   * The lowest offset at which one of the incomplete objects has an intact frame again, or ends.
   */
  private long intactOffset = Long.MAX_VALUE;

  /** All objects before this index end at or before the offset. */
  private int first;

  private long offset;

  ObjectSelector(List<ShippedObject> objects, long offset) {
    this.objects = objects;
    this.offset = offset;
  }

  long offset() {
    return offset;
  }

  /** Advances to an offset; never moves back. */
  void moveTo(long newOffset) {
    if (newOffset > offset) {
      offset = newOffset;
      incomplete.clear();
      intactOffset = Long.MAX_VALUE;
    }
  }

  /**
   * Of the objects that may have the frame, returns the one that extends farthest; null if there is
   * none.
   */
  @Nullable ShippedObject choose() {
    while (first < objects.size() && objects.get(first).toOffset() <= offset) {
      first++;
    }
    ShippedObject chosen = null;
    for (ShippedObject object : objects.subList(first, firstLater())) {
      if (object.toOffset() > (chosen == null ? offset : chosen.toOffset())
          && !incomplete.contains(object)) {
        chosen = object;
      }
    }
    return chosen;
  }

  /** Index of the first object that begins after the offset. */
  private int firstLater() {
    int index = first;
    while (index < objects.size() && objects.get(index).fromOffset() <= offset) {
      index++;
    }
    return index;
  }

  /** The objects to prefetch after the chosen one. */
  List<ShippedObject> following(ShippedObject chosen) {
    return objects.subList(firstLater(), objects.size()).stream()
        .filter(object -> object.toOffset() > chosen.toOffset())
        .limit(PREFETCH_COUNT)
        .toList();
  }

  /**
   * Records that an object has no intact frame from the current offset to {@code toOffset}
   * (exclusive).
   */
  void recordGap(ShippedObject object, long toOffset) {
    incomplete.add(object);
    intactOffset = Math.min(intactOffset, toOffset);
  }

  /** An object that should have had the frame; null at a hole. */
  @Nullable ShippedObject corrupt() {
    return incomplete.isEmpty() ? null : incomplete.getFirst();
  }

  /** The next offset for which an object may have a frame. Used when no object can be chosen. */
  long nextChance() {
    int later = firstLater();
    return later == objects.size()
        ? intactOffset
        : Math.min(intactOffset, objects.get(later).fromOffset());
  }
}

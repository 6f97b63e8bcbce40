package io.heliograph.archive.log;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One reader's way through objects that may overlap, leave holes and be damaged: which to ask for
 * the frame at its offset. Confined to the reader's thread.
 */
final class Route {

  /** Objects that are downloaded ahead of a reader. */
  private static final int AHEAD = 8;

  /** In the order of their first offsets. */
  private final List<ShippedObject> objects;

  /** Objects that should have the frame at the offset, but lack it. */
  private final List<ShippedObject> lacking = new ArrayList<>();

  /** The least offset at which one of those has a frame again, or ends. */
  private long intactOffset = Long.MAX_VALUE;

  /** All objects before this index end at or before the offset. */
  private int first;

  private long offset;

  Route(List<ShippedObject> objects, long offset) {
    this.objects = objects;
    this.offset = offset;
  }

  long offset() {
    return offset;
  }

  /** Goes on to an offset; never back. */
  void moveTo(long newOffset) {
    if (newOffset > offset) {
      offset = newOffset;
      lacking.clear();
      intactOffset = Long.MAX_VALUE;
    }
  }

  /** Of the objects that may have the frame, the one that reaches farthest; null if none may. */
  @Nullable ShippedObject choose() {
    while (first < objects.size() && objects.get(first).toOffset() <= offset) {
      first++;
    }
    ShippedObject chosen = null;
    for (ShippedObject object : objects.subList(first, firstLater())) {
      if (object.toOffset() > (chosen == null ? offset : chosen.toOffset())
          && !lacking.contains(object)) {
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

  /** Some of the objects that are likely to be read after one that was chosen. */
  List<ShippedObject> following(ShippedObject chosen) {
    return objects.subList(firstLater(), objects.size()).stream()
        .filter(object -> object.toOffset() > chosen.toOffset())
        .limit(AHEAD)
        .toList();
  }

  /** Notes that an object has no intact frame from the offset to before a later one. */
  void lacks(ShippedObject object, long toOffset) {
    lacking.add(object);
    intactOffset = Math.min(intactOffset, toOffset);
  }

  /** An object that should have had the frame; null at a hole. */
  @Nullable ShippedObject damaged() {
    return lacking.isEmpty() ? null : lacking.getFirst();
  }

  /** When none can be chosen: the next offset of which an object may have the frame. */
  long nextChance() {
    int later = firstLater();
    return later == objects.size()
        ? intactOffset
        : Math.min(intactOffset, objects.get(later).fromOffset());
  }
}

package io.heliograph.archive.log;

import static java.util.Objects.requireNonNullElse;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import com.google.common.math.LongMath;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.objectstore.StoredObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Consumer;

/** A listing of the log objects that were shipped under a prefix. Immutable. */
public final class ShippedObjects {

  /** Sorted by first offset. */
  private final List<ShippedObject> objects;

  ShippedObjects(List<ShippedObject> objects) {
    this.objects = List.copyOf(objects);
  }

  /**
   * Lists the objects of all incarnations. Keys with a different suffix are ignored.
   *
   * @throws IOException if listing fails, or a key has the suffix but cannot be parsed
   */
  public static ShippedObjects list(ObjectStore store, String prefix) throws IOException {
    return parse(prefix, store.list(prefix));
  }

  /** Lists the objects that begin at or after an offset. */
  public static ShippedObjects listAfter(ObjectStore store, String prefix, long offset)
      throws IOException {
    return parse(prefix, store.listAfter(prefix, prefix + ShippedObject.digitsOf(offset)));
  }

  /** The same, and at least one earlier object if there is any, which may contain the offset. */
  public static ShippedObjects listFrom(ObjectStore store, String prefix, long offset)
      throws IOException {
    for (long distance = 1_024; ; distance = LongMath.saturatedMultiply(distance, 64)) {
      long first = Math.max(0, offset - distance);
      ShippedObjects listed = listAfter(store, prefix, first);
      if (first == 0 || listed.objects.stream().anyMatch(object -> object.fromOffset() < offset)) {
        return listed;
      }
    }
  }

  private static ShippedObjects parse(String prefix, List<StoredObject> listed) throws IOException {
    List<ShippedObject> objects = new ArrayList<>();
    for (StoredObject stored : listed) {
      if (stored.key().endsWith(ShippedObject.SUFFIX)) {
        objects.add(ShippedObject.parse(prefix, stored));
      }
    }
    return new ShippedObjects(objects);
  }

  /**
   * Reads every byte of every object.
   *
   * @param scratch directory that holds one object at a time; created if necessary
   * @param corruption receives one line per corrupt object and per hole
   * @return the number of intact frames; one that is in several objects counts once
   */
  public static long verify(
      ObjectStore store, String prefix, Path scratch, Consumer<String> corruption)
      throws IOException {
    return new ShippedVerifier(store, prefix, corruption).run(scratch);
  }

  /** Verifies every object, using the system's temporary directory. */
  public static long verify(ObjectStore store, String prefix, Consumer<String> corruption)
      throws IOException {
    return verify(store, prefix, Path.of(System.getProperty("java.io.tmpdir")), corruption);
  }

  /** The objects of one log. */
  public ShippedObjects of(UUID incarnation) {
    return new ShippedObjects(
        objects.stream().filter(object -> object.incarnation().equals(incarnation)).toList());
  }

  public int count() {
    return objects.size();
  }

  /** The offset after the last shipped frame; 0 if none was shipped. */
  public long endOffset() {
    return objects.stream().mapToLong(ShippedObject::toOffset).max().orElse(0);
  }

  /** The latest receive time of the frames; empty if there are none. */
  public OptionalLong latestUnixNanos() {
    return objects.stream().mapToLong(ShippedObject::latestUnixNanos).max();
  }

  /**
   * The keys of the objects that have only frames below an offset. The newest upload is never
   * included, because a shipper resumes from it.
   */
  public List<String> keysBelow(long offset) {
    long limit = Math.min(offset, settledOffset());
    return objects.stream()
        .filter(object -> object.toOffset() <= limit)
        .map(ShippedObject::key)
        .toList();
  }

  List<ShippedObject> all() {
    return objects;
  }

  /** Holes below this offset are permanent. */
  long settledOffset() {
    return objects.stream().mapToLong(ShippedObject::settledOffset).max().orElse(0);
  }

  /** The offsets without a hole around the settled one. A shipper resumes at their end. */
  Range<Long> contiguous() {
    long settled = settledOffset();
    RangeSet<Long> offsets = offsets();
    Range<Long> around = offsets.rangeContaining(settled);
    return around != null
        ? around
        : requireNonNullElse(
            offsets.rangeContaining(settled - 1), Range.closedOpen(settled, settled));
  }

  /** The offsets that the objects cover. */
  RangeSet<Long> offsets() {
    RangeSet<Long> offsets = TreeRangeSet.create();
    objects.forEach(
        object -> offsets.add(Range.closedOpen(object.fromOffset(), object.toOffset())));
    return offsets;
  }
}

package io.heliograph.archive.log;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.objectstore.StoredObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Consumer;

/** What one list tells of the logs that were shipped under a prefix. Immutable. */
public final class ShippedObjects {

  /** In the order of their first offsets. */
  private final List<ShippedObject> objects;

  ShippedObjects(List<ShippedObject> objects) {
    this.objects = List.copyOf(objects);
  }

  /**
   * Lists the objects of all incarnations. Keys with another ending are passed over.
   *
   * @throws IOException also if a key has the ending and can't be understood
   */
  public static ShippedObjects list(ObjectStore store, String prefix) throws IOException {
    List<ShippedObject> objects = new ArrayList<>();
    for (StoredObject stored : store.list(prefix)) {
      if (stored.key().endsWith(ShippedObject.SUFFIX)) {
        objects.add(ShippedObject.parse(prefix, stored));
      }
    }
    return new ShippedObjects(objects);
  }

  /**
   * Reads every byte of every object.
   *
   * @param scratch directory that has one object at a time; created if need be
   * @param damage is told of each damaged object and each hole, a line for people
   * @return the number of intact frames; one that is in several objects counts once
   */
  public static long verify(ObjectStore store, String prefix, Path scratch, Consumer<String> damage)
      throws IOException {
    return new ShippedVerifier(store, prefix, damage).run(scratch);
  }

  /** The same, in the system's directory for temporary files. */
  public static long verify(ObjectStore store, String prefix, Consumer<String> damage)
      throws IOException {
    return verify(store, prefix, Path.of(System.getProperty("java.io.tmpdir")), damage);
  }

  /** The objects of one log. */
  public ShippedObjects of(UUID incarnation) {
    return new ShippedObjects(
        objects.stream().filter(object -> object.incarnation().equals(incarnation)).toList());
  }

  public int count() {
    return objects.size();
  }

  public long sizeBytes() {
    return objects.stream().mapToLong(ShippedObject::sizeBytes).sum();
  }

  /** The offset after the greatest that was shipped; 0 if none was. */
  public long endOffset() {
    return objects.stream().mapToLong(ShippedObject::toOffset).max().orElse(0);
  }

  /** The greatest received time of the frames; empty if there is none. */
  public OptionalLong latestUnixNanos() {
    return objects.stream().mapToLong(ShippedObject::latestUnixNanos).max();
  }

  /**
   * The keys of the objects that have only frames below an offset. The newest upload is never among
   * them: it tells a shipper where to go on.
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

  /** No hole below this offset will be filled any more. */
  long settledOffset() {
    return objects.stream().mapToLong(ShippedObject::settledOffset).max().orElse(0);
  }

  /** The offsets that some object stands for. */
  RangeSet<Long> offsets() {
    RangeSet<Long> offsets = TreeRangeSet.create();
    objects.forEach(
        object -> offsets.add(Range.closedOpen(object.fromOffset(), object.toOffset())));
    return offsets;
  }
}

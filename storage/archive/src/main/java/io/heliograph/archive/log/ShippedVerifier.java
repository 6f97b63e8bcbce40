package io.heliograph.archive.log;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import io.heliograph.base.file.UnknownVersionException;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.file.excerpt.ExcerptReader;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.objectstore.StoredObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

/** Verifies all objects shipped under a prefix, one at a time. Confined to one thread. */
final class ShippedVerifier {

  private static final Set<FrameKind> ALL_KINDS = EnumSet.allOf(FrameKind.class);

  private final ObjectStore store;
  private final String prefix;
  private final Consumer<String> corruption;

  ShippedVerifier(ObjectStore store, String prefix, Consumer<String> corruption) {
    this.store = store;
    this.prefix = prefix;
    this.corruption = corruption;
  }

  /** Returns the number of intact frames. */
  long run(Path scratch) throws IOException {
    Path directory = Files.createTempDirectory(Files.createDirectories(scratch), "shipped-");
    Path file = directory.resolve("object");
    try {
      long frames = 0;
      for (List<ShippedObject> log : byIncarnation().values()) {
        frames += verifyLog(log, file);
      }
      return frames;
    } finally {
      Files.deleteIfExists(file);
      Files.delete(directory);
    }
  }

  private Map<UUID, List<ShippedObject>> byIncarnation() throws IOException {
    Map<UUID, List<ShippedObject>> logs = new LinkedHashMap<>();
    for (StoredObject stored : store.list(prefix)) {
      try {
        ShippedObject object = ShippedObject.parse(prefix, stored);
        logs.computeIfAbsent(object.incarnation(), _ -> new ArrayList<>()).add(object);
      } catch (IOException e) {
        corruption.accept(String.valueOf(e.getMessage()));
      }
    }
    return logs;
  }

  private long verifyLog(List<ShippedObject> objects, Path file) throws IOException {
    RangeSet<Long> intact = TreeRangeSet.create();
    List<ShippedObject> present = new ArrayList<>();
    for (ShippedObject object : objects) {
      try {
        object.download(store, file);
      } catch (NoSuchFileException e) {
        // Garbage-collected after the listing. If it was needed, it is reported as a hole.
        continue;
      }
      present.add(object);
      verifyObject(object, file, intact);
    }
    reportGaps(new ShippedObjects(present));
    return intact.asRanges().stream()
        .mapToLong(range -> range.upperEndpoint() - range.lowerEndpoint())
        .sum();
  }

  private void verifyObject(ShippedObject object, Path file, RangeSet<Long> intact)
      throws IOException {
    try (ExcerptReader excerpt = object.read(file)) {
      long missing = object.toOffset() - excerpt.firstOffset();
      for (long next = 0; excerpt.next(next, ALL_KINDS); next = excerpt.offset() + 1) {
        intact.add(Range.closedOpen(excerpt.offset(), excerpt.offset() + 1));
        missing--;
      }
      if (missing > 0 || excerpt.corruptionPosition().isPresent()) {
        long position = excerpt.corruptionPosition().orElse(object.sizeBytes());
        corruption.accept(
            object.key() + ": corrupt at byte " + position + ", frames lost: " + missing);
      }
    } catch (UnknownVersionException e) {
      throw new IOException(object.key() + ": unsupported format version", e);
    }
  }

  private void reportGaps(ShippedObjects log) {
    long end = -1;
    for (Range<Long> range : log.offsets().asRanges()) {
      if (end >= 0) {
        String hole =
            prefix + ": no object has offsets [" + end + ", " + range.lowerEndpoint() + ")";
        corruption.accept(
            end < log.settledOffset() ? hole : hole + ", whose upload was incomplete");
      }
      end = range.upperEndpoint();
    }
  }
}

package io.heliograph.archive;

import static java.util.Objects.requireNonNull;

import io.heliograph.archive.layout.ArchiveKeys;
import io.heliograph.archive.layout.Hold;
import io.heliograph.archive.layout.SnapshotCommit;
import io.heliograph.archive.log.ShippedObjects;
import io.heliograph.objectstore.CreateOnlyCheck;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.objectstore.StoredObject;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the objects of the archive that no server and no restore needs.
 *
 * <p>Replicas share the archive, but may lag or have different settings, so one server's retention
 * cannot decide that an object may go. Instead, the leader computes which objects are needed: the
 * snapshots in the restore window with their units and log, and the units in each server's hold,
 * which is the list of objects that the server uses. It deletes another object once every run has
 * found it unneeded for the grace period. That wait protects uploads that are not committed yet.
 * Retention and deletions thus reach the archive without rules of their own.
 *
 * <p>Example, with hourly snapshots, a restore window of 24 h and a grace period of 1 h. All
 * servers drop a partition on Monday at 10:20, so the snapshot of 10:00 is the last one that refers
 * to it. The run on Tuesday at 11:30 still keeps that snapshot, as the last one before 10:30, which
 * is the window plus one interval ago. The run at 12:30 finds the snapshot and the partition
 * unneeded, and the run at 13:30 deletes them.
 *
 * <p>Confined to the archive's thread.
 */
final class GarbageCollector {

  private static final Logger LOG = LoggerFactory.getLogger(GarbageCollector.class);

  private final ArchiveContext context;
  private final ObjectStore store;

  /** For each object, the time since which every run has found it unneeded. */
  private final Map<String, Long> unneededNanos = new HashMap<>();

  GarbageCollector(ArchiveContext context) {
    this.context = context;
    this.store = context.store();
  }

  /**
   * Collects garbage. Deletes nothing if a snapshot or hold cannot be read.
   *
   * @param listed all objects, listed before {@code localKeys} was determined
   * @param localKeys the keys of this server's units
   */
  void clean(List<StoredObject> listed, Set<String> localKeys) throws IOException {
    if (!context.server().holdsLease()) {
      unneededNanos.clear();
      return;
    }
    List<String> unneeded = unneeded(listed, localKeys);
    unneededNanos.keySet().retainAll(new HashSet<>(unneeded));
    unneeded.forEach(key -> unneededNanos.putIfAbsent(key, context.nowNanos()));
    List<String> due =
        unneeded.stream()
            .filter(key ->
                context.hasPassed(
                    context.config().gracePeriod(), requireNonNull(unneededNanos.get(key))))
            // Delete commits first, so that no commit exists without its data.
            .sorted(Comparator.comparing(key -> !ArchiveKeys.isCommit(key)))
            .toList();
    long startNanos = context.nowNanos();
    int deleted = 0;
    for (String key : due) {
      if (!context.server().holdsLease()
          || context.hasPassed(context.config().gracePeriod().dividedBy(2), startNanos)) {
        break;
      }
      store.delete(key);
      unneededNanos.remove(key);
      deleted++;
    }
    if (deleted > 0) {
      LOG.atInfo()
          .addKeyValue("objects", deleted)
          .log("deleted unreferenced objects from the archive");
    }
  }

  private List<String> unneeded(List<StoredObject> listed, Set<String> localKeys)
      throws IOException {
    Set<String> needed = new HashSet<>(localKeys);
    Map<Integer, Long> neededOffsets = new HashMap<>();
    Map<Integer, Long> endOffsets = new HashMap<>();
    for (ArchiveKeys.Snapshot snapshot : inWindow(ArchiveKeys.snapshotCommits(listed))) {
      SnapshotCommit commit =
          SnapshotCommit.read(store, snapshot.key())
              .orElseThrow(() -> new NoSuchFileException(snapshot.key()));
      if (!context.isFromTheFuture(snapshot)) {
        endOffsets.merge(snapshot.timeline(), commit.endOffset(), Math::max);
      } else if (commit.endOffset() <= endOffsets.getOrDefault(snapshot.timeline(), -1L)) {
        // A later snapshot has replaced this one, whose future time would keep it in the window.
        continue;
      }
      needed.addAll(commit.keys());
      neededOffsets.merge(snapshot.timeline(), commit.neededOffset(), Math::min);
    }
    List<String> unneeded = new ArrayList<>(unneededLog(neededOffsets));
    Instant oldestHold = context.trustedTime().minus(context.config().holdTime());
    for (StoredObject object : listed) {
      Optional<Instant> written = ArchiveKeys.asHold(object.key());
      if (written.isPresent() && written.get().isBefore(oldestHold)) {
        unneeded.add(object.key());
      } else if (written.isPresent()) {
        needed.addAll(held(object.key()));
      }
    }
    needed.addAll(needed.stream().map(ArchiveKeys::commitOf).toList());
    listed.stream()
        .map(StoredObject::key)
        .filter(key -> isCollectable(key) && !needed.contains(key))
        .forEach(unneeded::add);
    return unneeded;
  }

  /** Reads a hold. If it was deleted after the listing, reads the newer hold that replaced it. */
  private Set<String> held(String key) throws IOException {
    Optional<byte[]> bytes = store.get(key);
    if (bytes.isPresent()) {
      return Hold.decode(key, bytes.get());
    }
    List<StoredObject> successors = store.list(key.substring(0, key.lastIndexOf('/') + 1));
    return successors.isEmpty() ? Set.of() : held(successors.getLast().key());
  }

  /** Whether an object is subject to garbage collection. Objects of unknown kinds are kept. */
  private static boolean isCollectable(String key) {
    return ArchiveKeys.asUnit(key).isPresent()
        || ArchiveKeys.asSnapshot(key).isPresent()
        || key.startsWith(CreateOnlyCheck.PREFIX);
  }

  /**
   * The snapshots needed to restore to any time in the window, including the last one before it.
   */
  private List<ArchiveKeys.Snapshot> inWindow(List<ArchiveKeys.Snapshot> oldestFirst) {
    // A snapshot is taken up to an interval after the time in its key.
    long start =
        context
            .trustedTime()
            .minus(context.config().restoreWindow())
            .minus(context.config().snapshotInterval())
            .getEpochSecond();
    int first = 0;
    while (first + 1 < oldestFirst.size() && oldestFirst.get(first + 1).epochSecond() <= start) {
      first++;
    }
    return oldestFirst.subList(first, oldestFirst.size());
  }

  /**
   * The log before the oldest snapshot. All later timelines keep their whole log, even one without
   * a snapshot, because a restore from the oldest snapshot replays them.
   */
  private List<String> unneededLog(Map<Integer, Long> neededOffsets) throws IOException {
    List<String> unneeded = new ArrayList<>();
    int current = context.timeline().number();
    for (int timeline = 1; timeline <= current; timeline++) {
      Long needed = neededOffsets.get(timeline);
      if (needed != null) {
        unneeded.addAll(ShippedObjects.list(store, ArchiveKeys.log(timeline)).keysBelow(needed));
        break;
      } else if (timeline < current) {
        store.list(ArchiveKeys.log(timeline)).forEach(object -> unneeded.add(object.key()));
      }
    }
    return unneeded;
  }
}

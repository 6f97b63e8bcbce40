package io.heliograph.archive;

import io.heliograph.archive.layout.ArchiveKeys;
import io.heliograph.archive.layout.SnapshotCommit;
import io.heliograph.archive.layout.Timeline;
import io.heliograph.archive.log.ShippedObjects;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.objectstore.StoredObject;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A snapshot from which a directory can be restored. Immutable.
 *
 * @param timeline the timeline in which it was taken
 * @param key the key of its commit
 */
public record RestorePoint(Timeline timeline, String key, SnapshotCommit commit) {

  private static final Logger LOG = LoggerFactory.getLogger(RestorePoint.class);

  /** Restores a directory from a snapshot, or throws if the snapshot is unusable. */
  public interface Use<T> {

    /**
     * @throws CorruptFileException or a {@link NoSuchFileException} if the snapshot is corrupt
     */
    T apply(RestorePoint point) throws IOException, InterruptedException;
  }

  /**
   * Uses the newest snapshot taken at or before a time, falling back to older ones if it is
   * corrupt.
   *
   * @param isWanted selects the timelines to search
   * @return empty if there is no intact snapshot
   */
  public static <T> Optional<T> useNewest(
      ObjectStore store, Predicate<Timeline> isWanted, long untilUnixNanos, Use<T> use)
      throws IOException, InterruptedException {
    for (Timeline timeline : Timeline.all(store).reversed()) {
      if (!isWanted.test(timeline)) {
        continue;
      }
      for (ArchiveKeys.Snapshot name : snapshots(store, timeline).reversed()) {
        try {
          Optional<SnapshotCommit> commit =
              SnapshotCommit.read(store, name.key())
                  .filter(found -> found.takenUnixNanos() <= untilUnixNanos);
          if (commit.isPresent()) {
            return Optional.of(use.apply(new RestorePoint(timeline, name.key(), commit.get())));
          }
        } catch (CorruptFileException | NoSuchFileException | EOFException e) {
          LOG.atWarn()
              .addKeyValue("key", name.key())
              .addKeyValue("why", e.toString())
              .log("snapshot is corrupt; trying the previous one");
        }
      }
    }
    return Optional.empty();
  }

  /** The newest snapshot of the selected timelines that has an intact commit. */
  public static Optional<RestorePoint> newest(ObjectStore store, Predicate<Timeline> isWanted)
      throws IOException, InterruptedException {
    return useNewest(store, isWanted, Long.MAX_VALUE, point -> point);
  }

  private static List<ArchiveKeys.Snapshot> snapshots(ObjectStore store, Timeline timeline)
      throws IOException {
    return ArchiveKeys.snapshotCommits(store.list(ArchiveKeys.snapshots(timeline.number())));
  }

  /** An offset above every frame that left data in the archive, in these timelines. */
  public static long endOffset(ObjectStore store, List<Timeline> timelines) throws IOException {
    long end = 0;
    for (Timeline timeline : timelines) {
      end = Math.max(end, timeline.restoredBelowOffset());
      end =
          Math.max(end, ShippedObjects.list(store, ArchiveKeys.log(timeline.number())).endOffset());
      for (StoredObject unit : store.list(ArchiveKeys.units(timeline.number()))) {
        end =
            Math.max(
                end, ArchiveKeys.asUnit(unit.key()).map(ArchiveKeys.Unit::endOffset).orElse(0L));
      }
      end = Math.max(end, newestCommit(store, timeline).map(SnapshotCommit::endOffset).orElse(0L));
    }
    return end;
  }

  /** The first offset that a timeline's newest snapshot needs; 0 if it has none. */
  static long neededOffset(ObjectStore store, Timeline timeline) throws IOException {
    return newestCommit(store, timeline).map(SnapshotCommit::neededOffset).orElse(0L);
  }

  private static Optional<SnapshotCommit> newestCommit(ObjectStore store, Timeline timeline)
      throws IOException {
    for (ArchiveKeys.Snapshot name : snapshots(store, timeline).reversed()) {
      try {
        return SnapshotCommit.read(store, name.key());
      } catch (CorruptFileException e) {
        // Skip the corrupt snapshot, as a restore would.
      }
    }
    return Optional.empty();
  }

  public Instant taken() {
    return Instant.ofEpochSecond(0, commit.takenUnixNanos());
  }
}

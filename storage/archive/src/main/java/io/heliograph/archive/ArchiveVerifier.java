package io.heliograph.archive;

import io.heliograph.archive.layout.ArchiveKeys;
import io.heliograph.archive.layout.CheckedRange;
import io.heliograph.archive.layout.Hold;
import io.heliograph.archive.layout.SnapshotCommit;
import io.heliograph.archive.layout.Timeline;
import io.heliograph.archive.layout.UnitCommit;
import io.heliograph.archive.layout.UnitObject;
import io.heliograph.archive.log.ShippedObjects;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.UnknownVersionException;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.storage.remote.RemoteObject;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.NoSuchFileException;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Reads every committed object of an archive and reports corrupt or missing ones. Read-only;
 * servers may continue writing. Confined to one thread.
 */
public final class ArchiveVerifier {

  private final ObjectStore store;
  private final Consumer<String> corruption;
  private int units;
  private int snapshots;

  /** The numbers of units, snapshots and frames that were read. */
  public record Counts(int units, int snapshots, long frames) {}

  private interface ReadTask {
    void run() throws IOException;
  }

  private ArchiveVerifier(ObjectStore store, Consumer<String> corruption) {
    this.store = store;
    this.corruption = corruption;
  }

  /**
   * @param needed the object keys that stubs refer to, each with the name of its stub
   * @param corruption receives one line per finding
   * @throws IOException if the store does not respond
   */
  public static Counts verify(
      ObjectStore store, Map<String, String> needed, Consumer<String> corruption)
      throws IOException {
    return new ArchiveVerifier(store, corruption).verify(needed);
  }

  private Counts verify(Map<String, String> needed) throws IOException {
    Set<String> keys = new LinkedHashSet<>();
    ArchiveKeys.listOwn(store).forEach(object -> keys.add(object.key()));
    needed.forEach((key, stub) -> {
      if (!keys.contains(key)) {
        corruption.accept("object " + key + " is missing, but is referenced by " + stub);
      }
    });
    long frames = 0;
    for (String key : keys) {
      read(key, () -> verify(key, keys));
      Optional<Integer> timeline = ArchiveKeys.asTimeline(key);
      if (timeline.isPresent()) {
        frames += ShippedObjects.verify(store, ArchiveKeys.log(timeline.get()), corruption);
      }
    }
    return new Counts(units, snapshots, frames);
  }

  private void read(String key, ReadTask task) throws IOException {
    try {
      task.run();
    } catch (CorruptFileException | UnknownVersionException e) {
      corruption.accept(String.valueOf(e.getMessage()));
    } catch (NoSuchFileException | EOFException e) {
      // Not an error if the object was garbage-collected after the listing.
      if (store.get(key).isPresent()) {
        corruption.accept(
            "object " + key + " references a missing or truncated object: " + e.getMessage());
      }
    }
  }

  private void verify(String key, Set<String> keys) throws IOException {
    boolean isUnit = ArchiveKeys.isCommit(key) && ArchiveKeys.asUnit(key).isPresent();
    boolean isSnapshot = ArchiveKeys.isCommit(key) && ArchiveKeys.asSnapshot(key).isPresent();
    boolean isHold = ArchiveKeys.asHold(key).isPresent();
    if (!isUnit && !isSnapshot && !isHold && ArchiveKeys.asTimeline(key).isEmpty()) {
      return;
    }
    byte[] bytes = store.get(key).orElseThrow(() -> new NoSuchFileException(key));
    if (isUnit) {
      units++;
      verifyUnit(UnitCommit.decode(key, bytes).object());
    } else if (isSnapshot) {
      snapshots++;
      verifySnapshot(SnapshotCommit.decode(key, bytes), keys);
    } else if (isHold) {
      var _ = Hold.decode(key, bytes);
    } else {
      var _ = Timeline.decode(key, bytes);
    }
  }

  private void verifyUnit(RemoteObject object) throws IOException {
    UnitObject.verifyData(store, object);
    UnitObject.readSummary(store, object, OutputStream.nullOutputStream());
  }

  private void verifySnapshot(SnapshotCommit commit, Set<String> keys) throws IOException {
    RemoteObject data = commit.data();
    try (CheckedRange bytes = CheckedRange.open(store, data.key(), 0, data.sizeBytes())) {
      bytes.copy(data.sizeBytes(), OutputStream.nullOutputStream());
      bytes.check(commit.dataCrc());
    }
    for (RemoteObject unit : commit.units().values()) {
      if (!keys.contains(unit.key()) && store.list(unit.key()).isEmpty()) {
        throw new NoSuchFileException(unit.key());
      }
    }
  }
}

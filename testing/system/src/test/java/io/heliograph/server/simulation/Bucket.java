package io.heliograph.server.simulation;

import io.heliograph.archive.layout.ArchiveKeys;
import io.heliograph.objectstore.CreateOnlyCheck;
import io.heliograph.objectstore.FaultyObjectStore;
import io.heliograph.objectstore.ObjectStore;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;

/**
 * The object store: a directory that can be unavailable, and that notices foreign writers.
 * Thread-safe.
 */
final class Bucket {

  private final Path directory;

  /** The URLs. Each shard has its own. */
  private final Set<String> archives = ConcurrentHashMap.newKeySet();

  private final Set<String> archivesWithSnapshot = ConcurrentHashMap.newKeySet();
  private final List<String> foreignWrites = new CopyOnWriteArrayList<>();
  private volatile boolean isAvailable = true;

  Bucket(Path directory) {
    this.directory = directory;
  }

  String url() {
    return directory.toString();
  }

  /**
   * Connects a server.
   *
   * @param isOwner whether the server may write
   * @param isKilled cuts the connection
   */
  ObjectStore connect(ObjectStore store, boolean isOwner, BooleanSupplier isKilled) {
    archives.add(store.url());
    FaultyObjectStore connection = FaultyObjectStore.of(store);
    connection.follow((_, request, key) -> {
      if (!isAvailable || isKilled.getAsBoolean()) {
        return FaultyObjectStore.Fate.FAIL;
      }
      if (request.isChange() && !isOwner && !key.startsWith(CreateOnlyCheck.PREFIX)) {
        foreignWrites.add(request + " " + key);
      }
      if (request.isChange()
          && ArchiveKeys.isCommit(key)
          && ArchiveKeys.asSnapshot(key).isPresent()) {
        archivesWithSnapshot.add(store.url());
      }
      return FaultyObjectStore.Fate.PASS;
    });
    return connection;
  }

  boolean isAvailable() {
    return isAvailable;
  }

  void setAvailable(boolean isAvailable) {
    this.isAvailable = isAvailable;
  }

  /** Whether every shard could be restored. */
  boolean hasSnapshots() {
    return archivesWithSnapshot.equals(archives);
  }

  List<String> foreignWrites() {
    return foreignWrites;
  }
}

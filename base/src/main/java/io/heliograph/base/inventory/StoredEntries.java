package io.heliograph.base.inventory;

import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.file.StorageUnavailableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The entries of an inventory and their file. Keeps that file and the manifests in place while the
 * server runs. Thread-safe; changing an entry never waits for the disk.
 */
final class StoredEntries {

  private final InventoryFile file;
  private final Map<Path, Entry> entries = new ConcurrentHashMap<>();

  /** Held while a file is written. */
  private final Lock lock = new ReentrantLock();

  private final Map<Path, HeldFile> held = new HashMap<>();
  private final Set<Path> tombstones = new HashSet<>();
  private volatile boolean isStale = true;

  StoredEntries(InventoryFile file) {
    this.file = file;
  }

  /** Reads the file. Call it before any other method. */
  void read() throws NoSuchFileException {
    for (Entry entry : file.read()) {
      Path tombstone = file.tombstone(entry.path());
      if (Files.exists(tombstone)) {
        tombstones.add(tombstone);
      } else {
        put(entry);
      }
    }
  }

  /** Durably withdraws entries from the file without writing data. */
  void withdraw(Collection<Path> paths) {
    locked(() -> {
      for (Path path : paths) {
        tombstones.add(Files.write(file.tombstone(path), new byte[0]));
      }
      DurableFiles.forceDirectory(file.path().resolveSibling("."));
    });
  }

  Collection<Entry> all() {
    return entries.values();
  }

  @Nullable Entry at(Path path) {
    return entries.get(path);
  }

  void put(Entry entry) {
    if (!entry.equals(entries.put(entry.path(), entry))) {
      isStale = true;
    }
  }

  boolean remove(Path path) {
    boolean existed = entries.remove(path) != null;
    if (existed) {
      isStale = true;
    }
    return existed;
  }

  void replaceManifest(Entry entry, Runnable write) {
    locked(() -> {
      // After a failed write, the file may have either content.
      held.remove(entry.path());
      write.run();
      put(entry);
      held.put(entry.path(), new HeldFile(entry.path()));
    });
  }

  /** Writes the entries if they have changed. */
  void save() {
    locked(() -> {
      if (isStale) {
        isStale = false;
        held.remove(file.path());
        try {
          file.write(entries.values());
        } catch (RuntimeException e) {
          isStale = true;
          throw e;
        }
        held.put(file.path(), new HeldFile(file.path()));
        file.mark();
        for (Path tombstone : tombstones) {
          Files.deleteIfExists(tombstone);
        }
        tombstones.clear();
      }
    });
  }

  /** Writes the files again that something else has removed or replaced. */
  void restoreFiles() {
    locked(() -> {
      for (HeldFile each : held.values()) {
        each.restoreIfChanged();
      }
      if (held.containsKey(file.path())) {
        file.mark();
      }
    });
  }

  boolean isHeld(Path path) {
    lock.lock();
    try {
      return held.containsKey(path);
    } finally {
      lock.unlock();
    }
  }

  /** Deletes the file. The next {@link #save} writes it again. */
  void deleteFile() {
    locked(() -> {
      isStale = true;
      held.remove(file.path());
      file.delete();
    });
  }

  private interface Step {
    void run() throws IOException;
  }

  private void locked(Step step) {
    lock.lock();
    try {
      step.run();
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot update the inventory " + file.path(), e);
    } finally {
      lock.unlock();
    }
  }
}

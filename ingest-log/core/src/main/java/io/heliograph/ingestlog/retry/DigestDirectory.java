package io.heliograph.ingestlog.retry;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.file.StoreSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files of digests in a store's directory. A file is durable before a commit lists it, and is
 * deleted only after a commit that does not. Confined to the consumer's thread, except for {@link
 * #snapshot} and {@link #fileBytes}.
 */
final class DigestDirectory {
  private static final Logger LOG = LoggerFactory.getLogger(DigestDirectory.class);
  private static final String PREFIX = ".digests-";

  private final Path directory;
  private final Set<DigestFile> open = new HashSet<>();

  /** The expired files, each with the offset from which no checkpoint lists it. */
  private final Map<Path, Long> expired = new HashMap<>();

  DigestDirectory(Path directory) {
    this.directory = directory;
  }

  /** Writes a file, replacing any that a replayed frame has left. */
  DigestFile write(String name, List<DigestSet> sets) {
    Path path = directory.resolve(PREFIX + name);
    try {
      DigestFile.write(path, sets);
      return opened(path);
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot write file: " + path, e);
    }
  }

  /** Opens a file that a commit lists. Its loss costs no data, so the store continues. */
  Optional<DigestFile> open(String name) {
    Path path = directory.resolve(PREFIX + name);
    try {
      return Optional.of(opened(path));
    } catch (NoSuchFileException | CorruptFileException e) {
      LOG.warn("cannot read {}; retries of its items will count twice", path, e);
      return Optional.empty();
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot read file: " + path, e);
    }
  }

  private DigestFile opened(Path path) throws IOException {
    DigestFile file = DigestFile.open(path);
    open.add(file);
    expired.remove(path);
    return file;
  }

  /** Closes a file that the frame before an offset has removed from its window. */
  void expire(DigestFile file, long offset) {
    open.remove(file);
    file.close();
    expired.put(file.path(), offset);
  }

  /** Deletes the files that no commit needs once the store will not replay below an offset. */
  void checkpointed(long offset) {
    for (Path file : List.copyOf(expired.keySet())) {
      if (expired.getOrDefault(file, 0L) <= offset) {
        expired.remove(file);
        try {
          Files.deleteIfExists(file);
        } catch (IOException e) {
          LOG.warn("cannot delete {}; it will be deleted after the next start", file, e);
        }
      }
    }
  }

  /** Schedules the deletion of all files that are not open, such as those of a crashed run. */
  void expireOthers() {
    try {
      files().forEach(path -> expired.put(path, 0L));
    } catch (IOException e) {
      LOG.warn("cannot list {}; unused digests will be deleted after the next start", directory, e);
    }
    open.forEach(file -> expired.remove(file.path()));
  }

  /** The size of all files on the volume, also of the expired ones. Thread-safe. */
  long fileBytes() {
    long bytes = 0;
    try {
      for (Path file : files()) {
        bytes += sizeIfPresent(file);
      }
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot measure the files in " + directory, e);
    }
    return bytes;
  }

  private static long sizeIfPresent(Path file) throws IOException {
    try {
      return Files.size(file);
    } catch (NoSuchFileException e) {
      return 0;
    }
  }

  long sizeBytes() {
    return (long) open.size() * DigestFile.SIZE_BYTES;
  }

  void closeAll() {
    open.forEach(DigestFile::close);
    open.clear();
  }

  /**
   * Adds the files to a store's snapshot. The store links its manifest in one of the first two
   * steps, so linking before and after them finds every file that the manifest lists.
   */
  StoreSnapshot snapshot(StoreSnapshot store, FileLinks links) {
    return new StoreSnapshot() {
      @Override
      public void prepare() throws IOException {
        link(links);
        store.prepare();
      }

      @Override
      public void capture() throws IOException {
        store.capture();
        link(links);
      }

      @Override
      public void finish() throws IOException {
        store.finish();
      }
    };
  }

  private void link(FileLinks links) throws IOException {
    for (Path file : files()) {
      if (!file.toString().endsWith(DurableFiles.TEMPORARY_SUFFIX) && !links.isCurrent(file)) {
        links.linkIfPresent(file);
      }
    }
  }

  private List<Path> files() throws IOException {
    List<Path> all = Files.isDirectory(directory) ? FileLinks.children(directory) : List.of();
    return all.stream()
        .filter(path -> String.valueOf(path.getFileName()).startsWith(PREFIX))
        .filter(Files::isRegularFile)
        .toList();
  }
}

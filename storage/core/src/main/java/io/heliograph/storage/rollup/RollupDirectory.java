package io.heliograph.storage.rollup;

import static java.util.Objects.requireNonNull;

import io.heliograph.storage.file.StorageException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The rollup files of one kind, which mirror the store's partition directories. Any thread may
 * read; one thread writes and deletes.
 */
public final class RollupDirectory<H> {

  private static final Logger LOG = LoggerFactory.getLogger(RollupDirectory.class);

  private final Path store;
  private final Path root;
  private final RollupFormat<H> format;

  /** The partitions whose files could not be read and have not been deleted yet. */
  private final Set<Path> unreadable = ConcurrentHashMap.newKeySet();

  /**
   * @param store the store's directory
   * @param root the directory of the files, outside the store's
   */
  public RollupDirectory(Path store, Path root, RollupFormat<H> format) {
    this.store = store;
    this.root = root;
    this.format = format;
  }

  /** The sibling of a store's directory whose name has a suffix. */
  public static Path beside(Path store, String suffix) {
    return store.resolveSibling(requireNonNull(store.getFileName()) + suffix);
  }

  private Path file(Path partition) {
    return root.resolve(store.relativize(partition));
  }

  /** Applies a function to a partition's rollup; empty if its file is missing or unreadable. */
  public <T> Optional<T> read(Path partition, Function<Rollup<H>, Optional<T>> reader) {
    try {
      return RollupFile.read(file(partition), format, reader);
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IOException | StorageException e) {
      if (unreadable.add(partition)) {
        LOG.warn("cannot read rollup {}; it will be rebuilt: {}", file(partition), e.toString());
      }
      return Optional.empty();
    }
  }

  public void write(Path partition, Rollup<H> rollup) throws IOException {
    RollupFile.write(file(partition), format, rollup);
  }

  public void delete(Path partition) throws IOException {
    var _ = Files.deleteIfExists(file(partition));
    unreadable.remove(partition);
  }

  /** Deletes the files that could not be read, and passes their partitions to a consumer. */
  public void deleteUnreadable(Consumer<Path> partitions) throws IOException {
    for (Path partition : Set.copyOf(unreadable)) {
      delete(partition);
      partitions.accept(partition);
    }
  }

  /** Deletes all files but those of the given partitions, and {@code otherFiles}. */
  public void retain(Set<Path> partitions, Set<Path> otherFiles) throws IOException {
    Set<Path> retained = new HashSet<>(otherFiles);
    partitions.forEach(partition -> retained.add(file(partition)));
    deleteFiles(root, file -> !retained.contains(file));
  }

  /** Deletes the files below a directory, if it exists, that pass a test. */
  static void deleteFiles(Path directory, Predicate<Path> isDeleted) throws IOException {
    if (!Files.isDirectory(directory)) {
      return;
    }
    try (Stream<Path> all = Files.walk(directory)) {
      for (Path file : all.filter(isDeleted).filter(Files::isRegularFile).toList()) {
        Files.delete(file);
      }
    } catch (UncheckedIOException e) {
      throw new IOException("cannot list the rollup files in " + directory, e);
    }
  }
}

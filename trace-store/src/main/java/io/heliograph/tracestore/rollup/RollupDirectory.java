package io.heliograph.tracestore.rollup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.google.common.hash.Hashing;
import io.heliograph.storage.encoding.CheckedFile;
import io.heliograph.storage.file.StorageException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The rollup files, which mirror the partition directories in a sibling of the store's directory.
 * Any thread may read; one thread writes and deletes.
 */
final class RollupDirectory {

  private static final CheckedFile MANIFEST = new CheckedFile("HGRM", 1);
  private static final Logger LOG = LoggerFactory.getLogger(RollupDirectory.class);

  private final Path store;
  private final Path root;

  /** The partitions whose files could not be read and have not been deleted yet. */
  private final Set<Path> unreadable = ConcurrentHashMap.newKeySet();

  RollupDirectory(Path store) {
    this.store = store;
    this.root = store.resolveSibling(requireNonNull(store.getFileName()) + "-rollups");
  }

  private Path file(Path partition) {
    return root.resolve(store.relativize(partition));
  }

  /** Applies a function to a partition's rollup; empty if its file is missing or unreadable. */
  <T> Optional<T> read(Path partition, Function<Rollup, Optional<T>> reader) {
    try {
      return RollupFile.read(file(partition), reader);
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IOException | StorageException e) {
      if (unreadable.add(partition)) {
        LOG.warn("cannot read rollup {}; it will be rebuilt: {}", file(partition), e.toString());
      }
      return Optional.empty();
    }
  }

  Set<Path> unreadable() {
    return Set.copyOf(unreadable);
  }

  void write(Path partition, Rollup rollup) throws IOException {
    RollupFile.write(file(partition), rollup);
  }

  void delete(Path partition) throws IOException {
    var _ = Files.deleteIfExists(file(partition));
    unreadable.remove(partition);
  }

  private Path manifestFile(String tenant) {
    // No tenant's directory is named "manifest".
    return root.resolve("manifest").resolve(Hashing.sha256().hashString(tenant, UTF_8).toString());
  }

  /** A tenant's manifest; an empty one if its file is missing or unreadable. */
  RollupManifest readManifest(String tenant) {
    try {
      return MANIFEST
          .read(manifestFile(tenant), in -> RollupManifest.decode(in, store))
          .orElse(RollupManifest.EMPTY);
    } catch (StorageException e) {
      LOG.warn("cannot read {}; rollups will be rebuilt: {}", manifestFile(tenant), e.toString());
      return RollupManifest.EMPTY;
    }
  }

  void writeManifest(String tenant, RollupManifest manifest) throws IOException {
    if (manifest.partitions().isEmpty()) {
      var _ = Files.deleteIfExists(manifestFile(tenant));
    } else {
      MANIFEST.write(manifestFile(tenant), manifest.encode(store));
    }
  }

  /** Deletes all files but those of the given tenants and partitions. */
  void retain(Set<String> tenants, Set<Path> partitions) throws IOException {
    if (!Files.isDirectory(root)) {
      return;
    }
    Set<Path> kept =
        Stream.concat(tenants.stream().map(this::manifestFile), partitions.stream().map(this::file))
            .collect(Collectors.toSet());
    try (Stream<Path> all = Files.walk(root)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        if (!kept.contains(file)) {
          Files.delete(file);
        }
      }
    } catch (UncheckedIOException e) {
      throw new IOException("cannot list the rollup files in " + root, e);
    }
  }
}

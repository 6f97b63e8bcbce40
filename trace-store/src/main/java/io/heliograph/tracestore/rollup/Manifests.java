package io.heliograph.tracestore.rollup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import io.heliograph.base.encoding.CheckedFile;
import io.heliograph.base.file.StorageException;
import io.heliograph.storage.rollup.RollupDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The {@link RollupManifest} of each tenant. Any thread may read; one thread writes. */
final class Manifests {

  private static final CheckedFile FILE = new CheckedFile("HGRM", 2);

  private static final Logger LOG = LoggerFactory.getLogger(Manifests.class);

  private final Path store;
  private final Path directory;
  private final Map<String, RollupManifest> byTenant = new ConcurrentHashMap<>();

  /**
   * @param store the store's directory
   */
  Manifests(Path store, Path directory) {
    this.store = store;
    this.directory = directory;
  }

  private Path file(String tenant) {
    return directory.resolve(Hashing.sha256().hashString(tenant, UTF_8).toString());
  }

  /** A tenant's manifest; an empty one if its file is missing or unreadable. */
  RollupManifest get(String tenant) {
    RollupManifest known = byTenant.get(tenant);
    return known != null ? known : read(file(tenant));
  }

  private RollupManifest read(Path file) {
    try {
      return FILE.read(file, in -> RollupManifest.decode(in, store)).orElse(RollupManifest.EMPTY);
    } catch (StorageException e) {
      LOG.warn("cannot read {}; rollups will be rebuilt: {}", file, e.toString());
      return RollupManifest.EMPTY;
    }
  }

  /** Makes a manifest visible to queries. */
  void publish(String tenant, RollupManifest manifest) {
    byTenant.put(tenant, manifest);
  }

  void write(String tenant) throws IOException {
    RollupManifest manifest = get(tenant);
    if (manifest.partitions().isEmpty()) {
      var _ = Files.deleteIfExists(file(tenant));
    } else {
      FILE.write(file(tenant), manifest.encode(store));
    }
  }

  /** Deletes the manifests of all other tenants. */
  void retain(Set<String> tenants) throws IOException {
    byTenant.keySet().retainAll(tenants);
    Set<Path> retained = tenants.stream().map(this::file).collect(Collectors.toSet());
    RollupDirectory.deleteFiles(directory, file -> !retained.contains(file));
  }
}

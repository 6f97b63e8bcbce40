package io.heliograph.server.storage;

import com.google.common.collect.ImmutableSet;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.inventory.Inventory;
import io.heliograph.cluster.snapshot.PeerCredentials;
import io.heliograph.cluster.snapshot.SnapshotFetcher;
import io.heliograph.cluster.snapshot.SnapshotList;
import io.heliograph.cluster.snapshot.Snapshots;
import io.heliograph.cluster.snapshot.Staging;
import io.heliograph.ingestlog.Signal;
import io.heliograph.profilestore.ProfileStore;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Takes snapshots of a data directory, and fills an empty one from another server's snapshot. All
 * methods are for a directory that the caller has locked.
 */
public final class DataSnapshots {

  static final String METRICS = Signal.METRICS.label();
  static final String DOCUMENTS = "documents";

  static final String SIZE_DROPS = "size-drops";
  public static final String INGEST_LOG = "ingest-log";

  /** No longer written, but the snapshot of a replica that is not yet upgraded has it. */
  private static final String SPAN_HISTORY = "span-history";

  /** Files that are replaced atomically. They are linked after the stores, so are never older. */
  private static final List<String> PUBLISHED =
      List.of(DataDirectory.SET_ASIDE, DataDirectory.DETECTION, SIZE_DROPS, DataDirectory.CLUSTER);

  private static final SnapshotFetcher.Content CONTENT =
      new SnapshotFetcher.Content(
          storesAnd(DataDirectory.SET_ASIDE, DataDirectory.DETECTION, DataDirectory.CLUSTER),
          Set.of(SPAN_HISTORY, SIZE_DROPS),
          DirectoryVerifier::convertAndVerify);

  private DataSnapshots() {}

  /** The directories of all stores, and some others. */
  private static Set<String> storesAnd(String... others) {
    return ImmutableSet.<String>builder()
        .addAll(Signal.labels())
        .add(DOCUMENTS)
        .add(others)
        .build();
  }

  /** Whether a snapshot was taken by a server on a Kafka topic. */
  public static boolean isOfCluster(SnapshotList snapshot) {
    return snapshot.directories().contains(DataDirectory.CLUSTER);
  }

  /** The snapshots of a running server; to be closed before the agents. */
  public static Snapshots open(Path root, ConsumerAgents agents, LongSupplier nanoTime) {
    return Snapshots.open(
        root,
        links -> {
          Map<String, Long> offsets = agents.snapshot(links);
          for (String name : PUBLISHED) {
            links.linkPublished(root.resolve(name));
          }
          return offsets;
        },
        nanoTime);
  }

  /**
   * Finishes or discards an interrupted fetch, and deletes snapshots that were being served. Must
   * run at every start, before anything else in the directory is read.
   *
   * @throws StorageUnavailableException on a disk error
   */
  public static void recover(Path root) {
    Snapshots.deleteLeftovers(root);
    try {
      FileLinks.deleteTree(StoreReplacement.scratchOf(root));
      new Staging(root).recover();
    } catch (IOException e) {
      throw new StorageUnavailableException(
          "cannot clean up an interrupted snapshot download: " + root, e);
    }
  }

  /**
   * Whether the directory has no store files and no local ingest log.
   *
   * @throws StorageUnavailableException on a disk error
   */
  public static boolean isEmpty(Path root) {
    return !new Staging(root).isComplete()
        && storesAnd(INGEST_LOG).stream().map(root::resolve).noneMatch(DataSnapshots::hasFile);
  }

  private static boolean hasFile(Path directory) {
    if (!Files.exists(directory)) {
      return false;
    }
    try (Stream<Path> all = Files.walk(directory.toRealPath())) {
      return all.anyMatch(path -> !Files.isDirectory(path) && !path.endsWith(Inventory.MARKER));
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot list files in directory: " + directory, e);
    }
  }

  /**
   * Fills an empty directory from the first peer that has intact data. No store may be open.
   *
   * @param peers their query ports, such as {@code http://host:port}
   * @throws io.heliograph.cluster.snapshot.FetchException if none has; the directory is then
   *     unchanged
   * @throws IOException on a disk error
   */
  public static SnapshotList fetch(
      Path root, List<URI> peers, PeerCredentials credentials, LongSupplier nanoTime)
      throws IOException, InterruptedException {
    return fetch(root, peers, credentials, SnapshotFetcher.Options.DEFAULT, nanoTime);
  }

  /** Like {@link #fetch}, but without telemetry, for a receiver. */
  public static SnapshotList fetchDocuments(
      Path root, List<URI> peers, PeerCredentials credentials, LongSupplier nanoTime)
      throws IOException, InterruptedException {
    return fetchOnly(Set.of(DOCUMENTS, DataDirectory.CLUSTER), root, peers, credentials, nanoTime);
  }

  /** Like {@link #fetch}, for some of the subdirectories. */
  public static SnapshotList fetchOnly(
      Set<String> parts,
      Path root,
      List<URI> peers,
      PeerCredentials credentials,
      LongSupplier nanoTime)
      throws IOException, InterruptedException {
    SnapshotFetcher.Content content = CONTENT.only(parts);
    SnapshotList list =
        new SnapshotFetcher(root, content, SnapshotFetcher.Options.DEFAULT, nanoTime)
            .fetch(peers, credentials);
    if (parts.contains(Signal.PROFILES.label())) {
      addOmittedProfiles(root, list);
    }
    return list;
  }

  /**
   * Creates the store of profiles in the copy of a snapshot that has none. The store may be moved
   * to a directory whose other stores are further ahead, so it needs the snapshot's position.
   */
  public static void addOmittedProfiles(Path root, SnapshotList snapshot) {
    snapshot.offsets().values().stream()
        .filter(offset -> offset > 0 && !snapshot.offsets().containsKey(Signal.PROFILES.label()))
        .max(Long::compare)
        .ifPresent(offset -> ProfileStore.createAt(root.resolve(Signal.PROFILES.label()), offset));
  }

  static SnapshotList fetch(
      Path root,
      List<URI> peers,
      PeerCredentials credentials,
      SnapshotFetcher.Options options,
      LongSupplier nanoTime)
      throws IOException, InterruptedException {
    if (!isEmpty(root)) {
      throw new IllegalStateException("data-dir: '" + root + "' is not empty");
    }
    return new SnapshotFetcher(root, CONTENT, options, nanoTime).fetch(peers, credentials);
  }
}

package io.heliograph.archive;

import static java.util.Objects.requireNonNull;

import io.heliograph.archive.layout.ArchiveKeys;
import io.heliograph.archive.layout.Commits;
import io.heliograph.archive.layout.Timeline;
import io.heliograph.cluster.snapshot.Snapshots;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.testkit.VirtualClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A server with {@link TextUnits}, whose archive runs a round on request. */
final class TextServer implements ArchivedServer, AutoCloseable {

  static final ArchiveConfig CONFIG =
      new ArchiveConfig(Duration.ofHours(1), Duration.ofHours(2), Duration.ofHours(1));
  static final UUID LOG = new UUID(1, 1);

  /** Ends a process in the middle of a call. */
  static final class Killed extends Error {
    private static final long serialVersionUID = 1L;
  }

  /** A directory whose files are only in snapshots. */
  final Path unsealed;

  final TextUnits units;
  final List<LogEntry.Gap> gaps = new ArrayList<>();
  boolean holdsLease;
  boolean isCurrent = true;
  boolean mayUpload = true;
  boolean isShared = true;
  long endOffset = 1_000;
  long logWholeFromOffset;
  Duration localRetention = Duration.ZERO;
  long excessBytes;

  /** How far the trusted time is behind the clock. */
  Duration clockError = Duration.ZERO;

  /** Runs while a snapshot is taken, when it has its files. */
  TaskErrors.Work afterLinking = () -> {};

  private final Path root;
  private final ObjectStore store;
  private final VirtualClock clock;
  private final Snapshots snapshots;
  private Timeline timeline = new Timeline(1, LOG, LOG, 5);
  private @Nullable Archiver archiver;

  /**
   * @param store the object store that the server's archive uses
   * @param sound the same without faults, which its queries use
   */
  TextServer(Path root, ObjectStore store, ObjectStore sound, VirtualClock clock)
      throws IOException {
    this.root = root;
    this.store = store;
    this.clock = clock;
    this.units = new TextUnits(root, root.getFileName().toString(), sound);
    this.unsealed = Files.createDirectories(root.resolve("unsealed"));
    this.snapshots =
        Snapshots.open(
            root,
            links -> {
              links.linkPublished(root.resolve(TextUnits.STORE));
              links.linkPublished(unsealed);
              afterLinking.run();
              return Map.of(TextUnits.STORE, logWholeFromOffset);
            },
            clock::nanoTime);
    var _ = Commits.create(sound, ArchiveKeys.timeline(1), timeline.encode());
  }

  /** Restarts in a new timeline, as after a restore. */
  void enter(int number) throws IOException {
    timeline = new Timeline(number, new UUID(number, number), LOG, 5);
    var _ = Commits.create(store, ArchiveKeys.timeline(number), timeline.encode());
    archiver = null;
  }

  /** Runs one archive round; restarts a killed process first. */
  void round() throws InterruptedException {
    if (archiver == null) {
      ArchiveContext setup =
          new ArchiveContext(
              store, timeline, UUID.randomUUID(), CONFIG, this, clock, clock::nanoTime);
      archiver = new Archiver(setup, new TaskErrors(), () -> logWholeFromOffset);
    }
    try {
      archiver.round();
    } catch (Killed e) {
      archiver = null;
    }
  }

  ArchiveProgress progress() {
    return requireNonNull(archiver).progress();
  }

  ArchiveProgress.Units unitProgress() {
    return requireNonNull(
        requireNonNull(progress().units().get(TextUnits.TENANT)).get(TextUnits.STORE));
  }

  @Override
  public Path root() {
    return root;
  }

  @Override
  public List<ArchivedStore> stores() {
    return List.of(new ArchivedStore(TextUnits.STORE, units, () -> gaps, localRetention));
  }

  @Override
  public Snapshots snapshots() {
    return snapshots;
  }

  @Override
  public long endOffset() {
    return endOffset;
  }

  @Override
  public boolean isShared() {
    return isShared;
  }

  @Override
  public long excessBytes() {
    return excessBytes;
  }

  @Override
  public boolean holdsLease() {
    return holdsLease;
  }

  @Override
  public Instant trustedTime(InstantSource wall) {
    return wall.instant().minus(clockError);
  }

  @Override
  public boolean mayUpload() {
    return mayUpload;
  }

  @Override
  public boolean isCurrent() {
    return isCurrent;
  }

  @Override
  public void close() {
    snapshots.close();
  }

  /** The rows of a directory that is filled from the newest snapshot up to a time. */
  static Optional<Map<Integer, List<String>>> restored(
      ObjectStore store, Path parent, long untilUnixNanos)
      throws IOException, InterruptedException {
    return RestorePoint.useNewest(
        store,
        _ -> true,
        untilUnixNanos,
        point -> {
          Path root = Files.createTempDirectory(parent, "restored");
          new SnapshotDownload(store, Map.of(TextUnits.STORE, TextUnits.FORMAT))
              .into(root, point.commit());
          return new TextUnits(root, "restored", store).rows();
        });
  }
}

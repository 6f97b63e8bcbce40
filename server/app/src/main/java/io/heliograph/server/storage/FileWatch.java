package io.heliograph.server.storage;

import com.google.common.collect.Sets;
import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.base.blocker.Blocker;
import io.heliograph.base.blocker.Remedy;
import io.heliograph.base.file.ReplacedFiles;
import io.heliograph.base.file.StorageException;
import io.heliograph.base.inventory.Entry;
import io.heliograph.base.inventory.Finding;
import io.heliograph.base.inventory.Inventory;
import io.heliograph.base.time.ServerClock;
import io.heliograph.ingestlog.TimeFrames;
import io.heliograph.ingestlog.file.FileIngestLog;
import io.heliograph.server.config.ConfigException;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.Meter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices files that are removed or replaced while the server runs. Once per second it renews the
 * directory's lock, checks the ingest log, and checks some files of each store. Thread-safe.
 */
public final class FileWatch implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(FileWatch.class);

  /** A check of a partition takes a dozen system calls, so a large store is checked in slices. */
  private static final int FILES_PER_ROUND = 50;

  /** The log grows with each frame, and its inventory need not follow it closely. */
  private static final int ROUNDS_PER_LENGTH = 5;

  private final DataDirectory directory;
  private final Storage storage;
  private final ConsumerAgents agents;
  private final ServerClock clock;
  private final CompletableFuture<Void> lockLost = new CompletableFuture<>();
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread thread = Thread.ofPlatform().name("file-watch").unstarted(this::run);

  private volatile boolean hasReplacedFiles;
  private Set<String> logged = Set.of();
  private List<Path> savedSegments = List.of();
  private long rounds;

  private FileWatch(
      DataDirectory directory, Storage storage, ConsumerAgents agents, ServerClock clock) {
    this.directory = directory;
    this.storage = storage;
    this.agents = agents;
    this.clock = clock;
  }

  public static FileWatch start(
      DataDirectory directory, Storage storage, ConsumerAgents agents, ServerClock clock) {
    FileWatch watch = new FileWatch(directory, storage, agents, clock);
    watch.log(List.of());
    watch.thread.start();
    return watch;
  }

  private void run() {
    while (!lockLost.isDone() && clock.awaitNextRound(closing, Duration.ofSeconds(1))) {
      List<String> failures = new ArrayList<>();
      attempt(this::keepLock, failures);
      if (!lockLost.isDone()) {
        attempt(this::watchLog, failures);
        storage
            .inventories()
            .parts()
            .forEach((part, inventory) -> attempt(() -> watchStore(part, inventory), failures));
        log(failures);
      }
    }
  }

  private interface Check {
    void run() throws IOException, InterruptedException;
  }

  /** A file that cannot be read, for example for lack of permission, is not lost. */
  private static void attempt(Check check, List<String> failures) {
    try {
      check.run();
    } catch (IOException | StorageException e) {
      failures.add("cannot check the data directory: " + ConfigException.describe(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void keepLock() throws IOException {
    if (!directory.renewLock()) {
      LOG.error(
          "the lock files of {} were removed, and another process has locked it; stopping",
          storage.root());
      lockLost.complete(null);
      storage.underlyingLog().close();
    }
  }

  /** The frames of a lost segment are still in the stores' memory, and a checkpoint saves them. */
  private void watchLog() throws InterruptedException {
    if (!(storage.underlyingLog() instanceof FileIngestLog log)) {
      return;
    }
    if (log.watch()) {
      var _ = storage.ingestLog().append(TimeFrames.frame(clock.instant())).join();
      var _ = agents.flush(Duration.ofMillis(500));
    }
    if (!storage.guard().disk().isExhausted()) {
      // An idle store does not checkpoint by itself, and would keep deleted data in the log.
      agents.wantCheckpoint(log.erasedOffset());
    }
    Inventory inventory = storage.inventories().of(DataSnapshots.INGEST_LOG);
    List<Path> segments = inventory.entries().stream().map(Entry::path).sorted().toList();
    if ((++rounds % ROUNDS_PER_LENGTH == 0 || !segments.equals(savedSegments))
        && inventory.save()) {
      savedSegments = segments;
    }
  }

  private static void watchStore(String part, Inventory inventory) {
    if (!part.equals(DataSnapshots.INGEST_LOG)) {
      inventory.save();
      inventory.watch(FILES_PER_ROUND);
    }
  }

  private void log(List<String> failures) {
    hasReplacedFiles = Files.exists(storage.root().resolve(ReplacedFiles.DIRECTORY));
    Set<String> now = new LinkedHashSet<>(failures);
    storage.inventories().problems().forEach(finding -> now.add(finding.message()));
    Sets.difference(now, logged).forEach(LOG::error);
    logged = now;
  }

  /**
   * Completes if another process has taken the directory. This one must then write nothing more.
   */
  public CompletableFuture<Void> lockLost() {
    return lockLost;
  }

  /**
   * The problem for the status, which all tenants see.
   *
   * @param namesFiles whether it may name a file, and so a tenant
   */
  public Optional<Blocker> problem(boolean namesFiles) {
    List<Finding> problems = storage.inventories().problems();
    if (problems.isEmpty()) {
      return Optional.empty();
    }
    boolean areDocuments =
        problems.stream().allMatch(each -> each.path().equals(directory.documents()));
    String first = namesFiles ? problems.getFirst().message() : "the server's log names them";
    return Optional.of(
        new Blocker(
            "files of the data directory are missing, replaced or unknown (%d): %s"
                .formatted(problems.size(), first),
            areDocuments ? Remedy.RESTORE_DOCUMENTS : Remedy.RESTORE_FILES));
  }

  /** A reminder of files that take disk space, and that no deletion or retention reaches. */
  public Optional<String> notice() {
    return hasReplacedFiles
        ? Optional.of(
            "replaced files: "
                + storage.root().resolve(ReplacedFiles.DIRECTORY)
                + " is no longer read; check it, and delete it")
        : Optional.empty();
  }

  public void register(Meter meter) {
    meter
        .gaugeBuilder("heliograph.store.missing_files")
        .ofLongs()
        .setDescription("Partitions, blocks and other files that are missing, replaced or unknown")
        .buildWithCallback(measurement ->
            storage
                .inventories()
                .parts()
                .forEach((part, inventory) ->
                    measurement.record(
                        inventory.problems().size(),
                        Attributes.of(AttributeKey.stringKey("store"), part))));
  }

  @Override
  public void close() {
    closing.countDown();
    Uninterruptibles.joinUninterruptibly(thread);
  }
}

package io.heliograph.archive;

import com.google.common.collect.Comparators;
import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.archive.layout.ArchiveKeys;
import io.heliograph.archive.layout.Timeline;
import io.heliograph.archive.log.LocalLogShipper;
import io.heliograph.archive.log.LogShipper;
import io.heliograph.archive.log.RunMarks;
import io.heliograph.archive.log.SharedLogShipper;
import io.heliograph.base.blocker.Remedy;
import io.heliograph.base.time.ServerClock;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.file.FileIngestLog;
import io.heliograph.objectstore.CreateOnlyCheck;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.objectstore.UnsafeStoreException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/**
 * Runs a server's archiving. The {@code archive} thread does periodic rounds of work, and the
 * {@code log-shipper} thread uploads the log. Neither blocks ingestion or queries. Thread-safe.
 */
public final class Archive implements AutoCloseable {

  /** Leaves enough time for the upload, so that a disk failure loses at most 10 s of data. */
  private static final Duration SHIPPING_INTERVAL = Duration.ofSeconds(4);

  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

  private final ObjectStore store;
  private final Timeline timeline;
  private final UUID writer;
  private final ArchiveConfig config;
  private volatile Optional<LogShipper> shipper;
  private final TaskErrors errors = new TaskErrors();
  private final FencedShipping shipping;
  private final List<Thread> threads = new CopyOnWriteArrayList<>();
  private final CountDownLatch stopping = new CountDownLatch(1);
  private volatile @Nullable Archiver archiver;
  private volatile boolean isChecked;

  private Archive(
      ObjectStore store,
      Timeline timeline,
      UUID writer,
      ArchiveConfig config,
      IngestLog log,
      boolean isChecked,
      boolean mayTakeOver) {
    this.store = store;
    this.timeline = timeline;
    this.writer = writer;
    this.config = config;
    this.isChecked = isChecked;
    Optional<RunClaim> claim =
        log instanceof FileIngestLog
            ? Optional.of(
                new RunClaim(
                    store, timeline, writer, mayTakeOver ? Long.MAX_VALUE : log.endOffset(0)))
            : Optional.empty();
    this.shipping = new FencedShipping(store, timeline, claim, errors);
    this.shipper =
        log instanceof FileIngestLog fileLog
            ? Optional.of(
                new LocalLogShipper(
                    store, ArchiveKeys.log(timeline.number()), fileLog, System::nanoTime))
            : Optional.empty();
  }

  /**
   * Opens the archive. Must be called before the log's consumers start. Makes no request if the
   * directory has already used this object store with this log, so that the server can start while
   * the store is unavailable.
   *
   * @param root the data directory
   * @param mayTakeOver whether a restored or copied directory may replace the writer of the archive
   * @throws IOException if the store is unavailable, does not honour create-only writes, or holds
   *     the archive of another log
   */
  public static Archive open(
      ObjectStore store, ArchiveConfig config, Path root, IngestLog log, boolean mayTakeOver)
      throws IOException {
    UUID writer = UUID.randomUUID();
    Optional<Timeline> noted = Timelines.noted(store, root, log.incarnation());
    // A copy on a shared log is one more replica.
    if (noted.isPresent()
        && log instanceof FileIngestLog
        && !mayTakeOver
        && DirectoryIdentity.isCopy(root)) {
      throw new Timelines.TakeOverRequiredException(store);
    }
    Timeline timeline =
        noted.isPresent()
            ? noted.get()
            : Timelines.enter(store, root, log.incarnation(), writer, mayTakeOver);
    DirectoryIdentity.record(root);
    return new Archive(store, timeline, writer, config, log, noted.isEmpty(), mayTakeOver);
  }

  static void check(ObjectStore store) throws IOException {
    try {
      CreateOnlyCheck.run(store);
    } catch (UnsafeStoreException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /**
   * Starts the threads.
   *
   * @param shared the log to ship, if the archive was not opened with a local one
   * @param afterRound runs on the archive's thread
   */
  public void start(
      ArchivedServer server,
      Optional<SharedLogShipper.Source> shared,
      ServerClock clock,
      Runnable afterRound) {
    if (shared.isPresent()) {
      String prefix = ArchiveKeys.log(timeline.number());
      SharedLogShipper log =
          new SharedLogShipper(
              store,
              prefix,
              shared.get(),
              this::snapshotOffset,
              shippingInterval(),
              clock::nanoTime);
      shipper = Optional.of(log);
      threads.add(start("log-shipper", () -> shipShared(log, clock)));
    } else {
      shipper.ifPresent(log -> threads.add(start("log-shipper", () -> shipLocal(log, clock))));
    }
    Archiver rounds =
        new Archiver(
            new ArchiveContext(store, timeline, writer, config, server, clock, clock::nanoTime),
            errors,
            () -> shipper.map(LogShipper::wholeFromOffset).orElse(0L));
    archiver = rounds;
    threads.add(start("archive", () -> runRounds(rounds, afterRound, clock)));
  }

  private long snapshotOffset() throws IOException {
    return RestorePoint.neededOffset(store, timeline);
  }

  private interface Loop {
    void run() throws InterruptedException;
  }

  private static Thread start(String name, Loop loop) {
    return Thread.ofPlatform()
        .name(name)
        .daemon()
        .start(() -> {
          try {
            loop.run();
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        });
  }

  private void runRounds(Archiver rounds, Runnable afterRound, ServerClock clock)
      throws InterruptedException {
    do {
      if (errors.attempt("check", Remedy.CHECK_OBJECT_STORE, this::checkWritable)) {
        rounds.round();
        afterRound.run();
      } else {
        rounds.report();
      }
    } while (clock.awaitNextRound(stopping, config.roundInterval()));
  }

  private void checkWritable() throws IOException {
    shipping.requireOwnership();
    if (!isChecked) {
      check(store);
      isChecked = true;
    }
  }

  /** Ships the log periodically. On shutdown, ships the remainder and records a clean stop. */
  private void shipLocal(LogShipper log, ServerClock clock) throws InterruptedException {
    RunMarks marks = new RunMarks(store, timeline.number());
    shipUntilStopped(log, clock);
    shipping.attempt(() -> {
      if (log.shipAll()) {
        marks.stopped(log.shippedOffset());
      }
    });
  }

  /** Records no stop, because other servers may continue the log. */
  private void shipShared(SharedLogShipper log, ServerClock clock) throws InterruptedException {
    try (log) {
      shipUntilStopped(log, clock);
      shipping.attempt(log::shipAll);
    }
  }

  private void shipUntilStopped(LogShipper log, ServerClock clock) throws InterruptedException {
    long nextNanos;
    do {
      long startNanos = clock.nanoTime();
      shipping.attempt(log::ship);
      nextNanos = startNanos + log.interval(shippingInterval()).toNanos();
    } while (clock.awaitNextRound(stopping, Duration.ofNanos(nextNanos - clock.nanoTime())));
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
  }

  private Duration shippingInterval() {
    return Comparators.min(SHIPPING_INTERVAL, config.roundInterval());
  }

  /** Uploads the whole log now, and returns whether that succeeded within a few seconds. */
  public boolean shipNow() {
    return shipper.map(shipping::shipNow).orElse(false);
  }

  /** Whether the last upload of the log failed. */
  public boolean isShippingFailing() {
    return errors.now().containsKey(FencedShipping.TASK);
  }

  /** Whether another server has taken over the archive, so that this one no longer writes. */
  public boolean isSuperseded() {
    return shipping.isSuperseded();
  }

  public ArchiveConfig config() {
    return config;
  }

  public ArchiveProgress progress() {
    Archiver rounds = archiver;
    return rounds == null ? ArchiveProgress.UNKNOWN : rounds.progress();
  }

  /** The log shipper; for a shared log, empty until the archive is started. */
  public Optional<LogShipper> shipper() {
    return shipper;
  }

  /**
   * Interrupts the round in progress, and ships the rest of the log if the store accepts it in
   * time.
   */
  @Override
  public void close() {
    shipping.close();
    stopping.countDown();
    if (!threads.isEmpty()) {
      threads.getLast().interrupt();
    }
    for (Thread thread : threads) {
      Uninterruptibles.joinUninterruptibly(thread, STOP_TIMEOUT);
      thread.interrupt();
      Uninterruptibles.joinUninterruptibly(thread, STOP_TIMEOUT);
    }
  }
}

package io.heliograph.server.storage;

import io.heliograph.ingestlog.Signal;
import io.heliograph.ingestlog.aside.DeadLetterDirectory;
import io.heliograph.storage.RetentionGuard;
import io.heliograph.storage.engine.lane.LaneThreads;
import io.heliograph.storage.remote.RemoteObjects;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongUnaryOperator;

/**
 * The child process of the kill tests: the server's storage and its threads, without ports. It
 * reports the data it recovers, then appends and reports acknowledgements. It exits when its input
 * closes, for example when the parent dies.
 */
final class StorageLife {

  /** Requests that it appends at most. */
  static final int REQUESTS = 180;

  /** In the storage's time, which is fast. */
  private static final Duration TIMEOUT = Duration.ofHours(2);

  private static final long WATCH_NANOS = 500_000;

  private final FastClock clock;
  private final long firstRequest;
  private final FileOutputStream out = new FileOutputStream(FileDescriptor.out);

  private StorageLife(FastClock clock, long firstRequest) {
    this.clock = clock;
    this.firstRequest = firstRequest;
  }

  /** Arguments: data directory, number of the first request, epoch of the {@link FastClock}. */
  public static void main(String[] arguments) {
    FastClock clock = new FastClock(Instant.parse(arguments[2]));
    try {
      new StorageLife(clock, Long.parseLong(arguments[1])).live(Path.of(arguments[0]));
    } catch (Throwable e) {
      end(e);
    }
  }

  private void live(Path directory) throws Exception {
    Thread.ofPlatform().name("watch").daemon().start(this::watch);
    try (Closeables open = new Closeables()) {
      // Retention must not change what is being read.
      clock.stop();
      Running running = recover(directory, open);
      reportFound(running.storage());
      clock.start();
      StorageSender sender =
          new StorageSender(running.storage(), clock, firstRequest, this::report);
      Thread sending =
          Thread.ofPlatform()
              .name("sender")
              .daemon()
              .start(() -> sender.run(() -> checkHealthy(running.agents())));
      while (System.in.read() >= 0) {}
      sending.join();
      sender.endDeletions();
      awaitApplied(running.agents());
    }
  }

  private record Running(Storage storage, ConsumerAgents agents) {}

  /** Opens everything as the server does, and lets the stores take what they have missed. */
  private Running recover(Path directory, Closeables open) throws Exception {
    ExecutorService lanes =
        open.add(Executors.newCachedThreadPool(Thread.ofPlatform().daemon().factory()));
    ExecutorService compaction = open.add(thread("metric-compaction"));
    Storage storage =
        open.add(
            Storage.open(
                SmallStorage.CONFIG,
                directory,
                new Storage.Environment(
                    clock,
                    clock::nanoTime,
                    new SecureRandom(),
                    LaneThreads.ofPools(lanes, lanes, 4),
                    compaction,
                    Runtime.getRuntime().availableProcessors(),
                    RemoteObjects.NONE,
                    RetentionGuard.none(),
                    LongUnaryOperator.identity())));
    ConsumerAgents agents =
        open.add(
            ConsumerAgents.start(
                storage.ingestLog(),
                storage.consumers(),
                DeadLetterDirectory.open(
                    directory.resolve(DataDirectory.SET_ASIDE),
                    storage.ingestLog().incarnation(),
                    "test"),
                clock::nanoTime));
    awaitApplied(agents);
    compaction.submit(() -> {}).get();
    return new Running(storage, agents);
  }

  private static ExecutorService thread(String name) {
    return Executors.newSingleThreadExecutor(Thread.ofPlatform().name(name).daemon().factory());
  }

  private static void awaitApplied(ConsumerAgents agents) throws InterruptedException {
    if (!agents.awaitApplied(TIMEOUT)) {
      throw new IllegalStateException("stores: behind, " + agents.errors());
    }
  }

  private void reportFound(Storage storage) {
    StoredItems stored = new StoredItems(storage, SmallStorage.TENANTS);
    report(new LifeSign.Found(Signal.TRACES, clock.instant(), stored.spans()));
    report(new LifeSign.Found(Signal.LOGS, clock.instant(), stored.records()));
    report(new LifeSign.Found(Signal.METRICS, clock.instant(), stored.points()));
    report(
        new LifeSign.FoundDocuments(
            new NumberedDocuments(clock, StorageSender.DOCUMENTS).found(storage.documents())));
  }

  private void watch() {
    while (true) {
      report(new LifeSign.Doing(KillStage.now()));
      LockSupport.parkNanos(WATCH_NANOS);
    }
  }

  private static void checkHealthy(ConsumerAgents agents) {
    if (!agents.errors().isEmpty() || !agents.setAside().isEmpty()) {
      end(new IllegalStateException("stores: " + agents.errors() + agents.setAside()));
    }
  }

  /** Writes each message atomically, even with concurrent callers. */
  private void report(LifeSign sign) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try {
      sign.write(new DataOutputStream(bytes));
      synchronized (out) {
        bytes.writeTo(out);
      }
    } catch (IOException e) {
      end(e);
    }
  }

  /** Ends the process at once; other threads would keep it alive, and its parent waiting. */
  private static void end(Throwable cause) {
    cause.printStackTrace();
    Runtime.getRuntime().halt(1);
  }
}

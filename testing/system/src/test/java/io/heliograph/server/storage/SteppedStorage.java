package io.heliograph.server.storage;

import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.Checkpoints;
import io.heliograph.ingestlog.FrameDelivery;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.LogConsumer;
import io.heliograph.storage.RetentionGuard;
import io.heliograph.storage.engine.lane.LaneThreads;
import io.heliograph.storage.remote.RemoteObjects;
import io.heliograph.testkit.VirtualClock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongUnaryOperator;

/**
 * The server's storage, stepped manually: stores consume frames on demand, and seals and merges are
 * scheduled randomly. Only the log writer has a thread, and the caller waits for it. Confined to
 * one thread.
 */
final class SteppedStorage implements AutoCloseable {

  /** Longest time between two ticks of a store. */
  static final Duration TICK = Duration.ofMillis(100);

  private final Closeables open = new Closeables();
  private final VirtualClock clock;
  private final TaskQueue maintenance;
  private final TaskQueue compaction;
  private final Storage storage;
  private final List<FrameDelivery> deliveries = new ArrayList<>();

  private SteppedStorage(
      VirtualClock clock, TaskQueue maintenance, TaskQueue compaction, Storage storage) {
    this.clock = clock;
    this.maintenance = maintenance;
    this.compaction = compaction;
    this.storage = open.add(storage);
    open.add(compaction::end);
    open.add(maintenance::end);
  }

  static SteppedStorage open(Path root, VirtualClock clock, SplittableRandom random) {
    TaskQueue maintenance = new TaskQueue(random.split());
    TaskQueue compaction = new TaskQueue(random.split());
    Storage storage =
        Storage.open(
            SmallStorage.STEPPED,
            root,
            new Storage.Environment(
                clock,
                clock::nanoTime,
                random.split(),
                LaneThreads.ofConsumer(maintenance),
                compaction,
                1,
                RemoteObjects.NONE,
                RetentionGuard.none(),
                LongUnaryOperator.identity()));
    SteppedStorage stepped = new SteppedStorage(clock, maintenance, compaction, storage);
    boolean isOpen = false;
    try {
      stepped.openDeliveries();
      maintenance.begin();
      compaction.begin();
      isOpen = true;
      return stepped;
    } finally {
      if (!isOpen) {
        stepped.close();
      }
    }
  }

  private void openDeliveries() {
    IngestLog log = storage.ingestLog();
    Checkpoints checkpoints = new Checkpoints(log);
    storage.consumers().forEach(checkpoints::register);
    for (LogConsumer consumer : storage.consumers()) {
      deliveries.add(
          open.add(FrameDelivery.open(log, 0, consumer, checkpoints, TICK, clock::nanoTime)));
    }
  }

  Storage storage() {
    return storage;
  }

  /** Appends the first frame, then the others as one group; returns what became of each. */
  List<AppendResult> append(List<IngestFrame> frames) {
    IngestLog log = storage.ingestLog();
    List<CompletableFuture<AppendResult>> results = new ArrayList<>();
    frames.forEach(frame -> results.add(new CompletableFuture<>()));
    // Appends accumulate while the writer sends acknowledgements.
    log.append(
        frames.getFirst(),
        first -> {
          for (int i = 1; i < frames.size(); i++) {
            log.append(frames.get(i), results.get(i)::complete);
          }
          results.getFirst().complete(first);
        });
    return results.stream().map(CompletableFuture::join).toList();
  }

  /** How many stores there are to be stepped. */
  int stores() {
    return deliveries.size();
  }

  /** Ticks a store if that is due, otherwise hands it a frame if there is one. */
  void step(int store) {
    deliveries.get(store).step(Duration.ZERO);
  }

  /** Runs what waits for a background thread. */
  void runTasks() {
    maintenance.runAll();
    compaction.runAll();
  }

  /** Has every store apply and show everything that the log has. */
  void settle() {
    long end = storage.ingestLog().endOffset(0);
    for (FrameDelivery delivery : deliveries) {
      while (delivery.appliedOffset() < end) {
        delivery.step(Duration.ZERO);
      }
    }
    clock.advance(TICK);
    deliveries.forEach(delivery -> delivery.step(Duration.ZERO));
  }

  /** Stops as the server does, after all clients have stopped sending. */
  @Override
  public void close() {
    open.close();
  }
}

package io.heliograph.server.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Lanes;
import io.heliograph.ingestlog.LogConsumer;
import io.heliograph.ingestlog.Signal;
import io.heliograph.ingestlog.TimeFrames;
import io.heliograph.server.AcknowledgedItems;
import io.heliograph.server.NumberedRequests;
import io.heliograph.storage.engine.deletion.DeletedRows;
import io.heliograph.testkit.VirtualClock;
import io.heliograph.testkit.fs.DiskFault;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.testkit.fs.FileOperation;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs successive servers on one data directory. Each ends in a power loss or kill at an arbitrary
 * disk operation during startup, recovery, append, cut, commit, seal, merge, truncation, drop, lane
 * change or shutdown. After every start, each acknowledged item must exist exactly once.
 *
 * <p>Deterministic for a given seed. Confined to one thread.
 */
final class PowerLossHistory {

  private static final Instant START = Instant.parse("2026-09-21T00:00:00Z");

  /** Operations of a start, and of a life, roughly. */
  private static final int OPERATIONS_OF_START = 40;

  private static final int OPERATIONS_OF_LIFE = 600;

  /** Requests with spans, and with log records. */
  private static final long SPANS = 0;

  private static final long RECORDS = 2;

  private static final int ACTIONS_MAX = 120;
  private static final int GROUP_MAX = 6;
  private static final int STEPS_MAX = 8;

  private final VirtualClock clock = new VirtualClock(START);
  private final NumberedRequests requests = new NumberedRequests(clock);
  private final AcknowledgedItems items = new AcknowledgedItems();
  private final NumberedDocuments documents = new NumberedDocuments(clock, "default");
  private final SplittableRandom random;
  private final Consumer<FileOperation> observer;

  /** By consumer: below that the log may drop its frames. */
  private final Map<String, Long> checkpoints = new HashMap<>();

  private FaultFileSystem disk = FaultFileSystem.create();
  private @Nullable SteppedStorage storage;
  private int powerLosses;

  /**
   * @param observer receives every disk operation
   */
  PowerLossHistory(long seed, Consumer<FileOperation> observer) {
    this.random = new SplittableRandom(seed);
    this.observer = observer;
  }

  /**
   * Goes through that many power losses, and some kills in between, and checks what is left.
   *
   * @return requests acknowledged
   */
  long run(int losses) {
    while (powerLosses < losses) {
      planCrash();
      live();
      end();
    }
    start();
    check();
    endDeletions();
    stop();
    return items.acknowledgedCount();
  }

  private void planCrash() {
    int operations =
        switch (random.nextInt(8)) {
          case 0 -> Integer.MAX_VALUE;
          case 1 -> random.nextInt(OPERATIONS_OF_START);
          default -> random.nextInt(OPERATIONS_OF_LIFE);
        };
    disk.failOperation(disk.operations() + operations, DiskFault.CRASH);
  }

  private void live() {
    if (!survives(this::start)) {
      return;
    }
    check();
    if (!survives(this::work)) {
      return;
    }
    switch (random.nextInt(8)) {
      case 0 -> {
        if (survives(() -> open().settle())) {
          check();
        }
      }
      case 1 -> {
        boolean ignored = survives(this::stop);
      }
      default -> {}
    }
  }

  /** Whether the machine still runs after this; what it throws when it stops is no failure. */
  private boolean survives(Runnable part) {
    try {
      part.run();
    } catch (RuntimeException | AssertionError e) {
      // Lucene asserts that directories can be forced.
      if (!disk.hasCrashed()) {
        throw e;
      }
    }
    return !disk.hasCrashed();
  }

  private void start() {
    disk.observe(observer);
    Path root = disk.path("/data");
    SteppedStorage opened = SteppedStorage.open(root, clock, random.split());
    storage = opened;
    assertThat(opened.storage().inventories().problems()).as("reports after a crash").isEmpty();
    checkCheckpoints(opened);
    opened.settle();
  }

  /** Data that a consumer reported as durable in any earlier run must still be durable. */
  private void checkCheckpoints(SteppedStorage opened) {
    for (LogConsumer consumer : opened.storage().consumers()) {
      assertThat(consumer.checkpointedOffset(0))
          .as("checkpoint of %s", consumer.name())
          .isGreaterThanOrEqualTo(checkpoints.getOrDefault(consumer.name(), 0L));
      checkpoints.put(consumer.name(), consumer.checkpointedOffset(0));
    }
  }

  private SteppedStorage open() {
    if (storage == null) {
      throw new IllegalStateException("storage: none (expected: opened)");
    }
    return storage;
  }

  private void check() {
    Storage opened = open().storage();
    assertThat(opened.ingestLog().statistics().corruptFrames()).as("corrupt frames").isZero();
    StoredItems stored = new StoredItems(opened, SmallStorage.TENANTS);
    items.check(Signal.TRACES, stored.spans(), clock.instant());
    items.check(Signal.LOGS, stored.records(), clock.instant());
    items.check(Signal.METRICS, stored.points(), clock.instant());
    documents.check(opened.documents());
  }

  private void work() {
    SteppedStorage opened = open();
    int actions = random.nextInt(ACTIONS_MAX);
    for (int i = 0; i < actions && !disk.hasCrashed(); i++) {
      act(opened);
      clock.advance(Duration.ofMillis(random.nextInt(60)));
    }
  }

  private void stop() {
    SteppedStorage stopping = open();
    storage = null;
    stopping.close();
  }

  private void act(SteppedStorage opened) {
    switch (random.nextInt(17)) {
      case 0, 1, 2, 3 -> append(opened);
      case 4 -> {
        if (opened.append(List.of(documents.frame())).getFirst() instanceof AppendResult.Appended) {
          documents.acknowledge();
        }
      }
      case 5 -> pass(Duration.ofSeconds(random.nextInt(1, 30)), opened);
      case 6 -> pass(Duration.ofMinutes(random.nextInt(10) == 0 ? 150 : 3), opened);
      case 7 -> opened.runTasks();
      case 8 -> delete(opened);
      case 9 -> changeLanesSometimes(opened);
      default -> {
        int store = random.nextInt(opened.stores());
        int steps = random.nextInt(1, STEPS_MAX);
        for (int i = 0; i < steps; i++) {
          opened.step(store);
        }
      }
    }
  }

  private void changeLanesSometimes(SteppedStorage opened) {
    if (random.nextInt(4) == 0) {
      int lanes = List.of(1, 2, 5).get(random.nextInt(3));
      long busyBytes = 1_024L * random.nextInt(3);
      List<AppendResult> ignored =
          opened.append(List.of(Lanes.frame(lanes, busyBytes, clock.unixNanos())));
    }
  }

  /** Advances the clock and appends a time frame, as an idle server does. */
  private void pass(Duration time, SteppedStorage opened) {
    clock.advance(time);
    List<AppendResult> ignored = opened.append(List.of(TimeFrames.frame(clock.instant())));
  }

  private void append(SteppedStorage opened) {
    List<Long> numbers = new ArrayList<>();
    List<IngestFrame> frames = new ArrayList<>();
    int count = random.nextInt(1, GROUP_MAX);
    for (int i = 0; i < count; i++) {
      long request = items.next();
      if (SmallStorage.isDropped(request)) {
        items.mayBeGone(request, clock.instant().plus(SmallStorage.AGE));
      }
      numbers.add(request);
      frames.add(requests.frame(request, SmallStorage.tenant(request)));
    }
    List<AppendResult> results = opened.append(frames);
    for (int i = 0; i < count; i++) {
      if (results.get(i) instanceof AppendResult.Appended) {
        items.acknowledge(numbers.get(i));
      }
    }
  }

  /** Has the rows of some earlier request deleted. */
  private void delete(SteppedStorage opened) {
    long request = random.nextLong(items.next(0) + 1);
    if (items.isAcknowledged(request) && NumberedRequests.signal(request) != Signal.METRICS) {
      items.mayBeGone(request, clock.instant());
      if (appendDeletion(opened, request, null) instanceof AppendResult.Appended) {
        items.delete(request);
      }
    }
  }

  private AppendResult appendDeletion(SteppedStorage opened, long request, @Nullable UUID id) {
    return opened
        .append(List.of(requests.deletion(request, SmallStorage.tenant(request), id)))
        .getFirst();
  }

  /** They are done one after the other: with the last one, all are. */
  private void endDeletions() {
    SteppedStorage opened = open();
    UUID id = new UUID(0, 0);
    List<CompletableFuture<DeletedRows>> last =
        List.of(
            opened.storage().traces().consumer().deletions().await(id),
            opened.storage().logs().consumer().deletions().await(id));
    for (long request : List.of(SPANS, RECORDS)) {
      assertThat(appendDeletion(opened, request, id)).isInstanceOf(AppendResult.Appended.class);
    }
    while (!last.stream().allMatch(CompletableFuture::isDone)) {
      opened.settle();
      opened.runTasks();
    }
    StoredItems stored = new StoredItems(opened.storage(), SmallStorage.TENANTS);
    items.checkDeleted(stored.spans());
    items.checkDeleted(stored.records());
  }

  /** The process is gone, and perhaps the page cache with it. */
  private void end() {
    FaultFileSystem left;
    if (random.nextInt(8) == 0) {
      left = disk.processKill();
    } else {
      left = disk.powerLoss(random.nextLong());
      powerLosses++;
    }
    SteppedStorage gone = storage;
    storage = null;
    if (gone != null) {
      checkCheckpoints(gone);
      disk.failWhen(operation -> true, DiskFault.CRASH);
      boolean ignored = survives(gone::close);
    }
    disk = left;
  }
}

package io.heliograph.server.storage;

import io.heliograph.base.time.UnixNanos;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Lanes;
import io.heliograph.ingestlog.Signal;
import io.heliograph.ingestlog.TimeFrames;
import io.heliograph.server.NumberedRequests;
import io.heliograph.storage.engine.deletion.DeletedRows;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Appends the workload of a {@link StorageLife}: numbered requests, documents, lane count changes
 * and deletions of earlier data. Reports durable appends. Used by one thread at a time.
 */
final class StorageSender {

  /** The tenant of the documents. */
  static final String DOCUMENTS = SmallStorage.TENANTS.getFirst();

  private static final int GROUP_MAX = 12;
  private static final long PAUSE_NANOS_MAX = 8_000_000;

  private final Storage storage;
  private final FastClock clock;
  private final long firstRequest;
  private final Consumer<LifeSign> reporter;
  private final SplittableRandom random;
  private final NumberedRequests requests;
  private final NumberedDocuments documents;

  /**
   * @param reporter receives progress reports from any thread
   */
  StorageSender(Storage storage, FastClock clock, long firstRequest, Consumer<LifeSign> reporter) {
    this.storage = storage;
    this.clock = clock;
    this.firstRequest = firstRequest;
    this.reporter = reporter;
    this.random = new SplittableRandom(firstRequest);
    this.requests = new NumberedRequests(clock);
    this.documents = new NumberedDocuments(clock, DOCUMENTS);
  }

  /**
   * Appends groups of requests with pauses, in which the stores do what is due by time.
   *
   * @param inspection the inspection to run after each group
   */
  void run(Runnable inspection) {
    long end = firstRequest + StorageLife.REQUESTS;
    long next = firstRequest;
    while (next < end) {
      long groupEnd = Math.min(end, next + random.nextInt(1, GROUP_MAX));
      appendGroup(next, groupEnd);
      next = groupEnd;
      switch (random.nextInt(4)) {
        case 0 -> delete(random.nextLong(firstRequest, next), null);
        case 1 -> putDocument(next);
        default -> {}
      }
      if (random.nextInt(12) == 0) {
        int lanes = List.of(1, 2, 5).get(random.nextInt(3));
        long now = UnixNanos.of(clock.instant());
        storage
            .ingestLog()
            .append(Lanes.frame(lanes, 1_024L * random.nextInt(3), now), result -> {});
      }
      storage.ingestLog().append(TimeFrames.frame(clock.instant()), result -> {});
      inspection.run();
      LockSupport.parkNanos(random.nextLong(PAUSE_NANOS_MAX));
    }
  }

  private void appendGroup(long begin, long end) {
    Semaphore answered = new Semaphore(0);
    for (long next = begin; next < end; next++) {
      long request = next;
      storage
          .ingestLog()
          .append(
              requests.frame(request, SmallStorage.tenant(request)),
              result -> {
                if (result instanceof AppendResult.Appended) {
                  reporter.accept(new LifeSign.Acknowledged(request));
                }
                answered.release();
              });
    }
    answered.acquireUninterruptibly((int) (end - begin));
  }

  /** Has a request's rows deleted; points have none. */
  private void delete(long request, @Nullable UUID id) {
    if (NumberedRequests.signal(request) != Signal.METRICS) {
      reporter.accept(new LifeSign.Deleting(request));
      append(
          requests.deletion(request, SmallStorage.tenant(request), id),
          new LifeSign.Deleted(request));
    }
  }

  private void putDocument(long number) {
    append(documents.frame(number), new LifeSign.DocumentPut(number));
  }

  private void append(IngestFrame frame, LifeSign acknowledged) {
    if (storage.ingestLog().append(frame).join() instanceof AppendResult.Appended) {
      reporter.accept(acknowledged);
    }
  }

  /** Waits until all deletions are done: they are done one after the other, the last one too. */
  void endDeletions() {
    UUID id = new UUID(firstRequest, 0);
    List<CompletableFuture<DeletedRows>> last =
        List.of(
            storage.traces().consumer().deletions().await(id),
            storage.logs().consumer().deletions().await(id));
    for (Signal signal : List.of(Signal.TRACES, Signal.LOGS)) {
      long request = firstRequest;
      while (NumberedRequests.signal(request) != signal) {
        request++;
      }
      delete(request, id);
    }
    last.forEach(CompletableFuture::join);
  }
}

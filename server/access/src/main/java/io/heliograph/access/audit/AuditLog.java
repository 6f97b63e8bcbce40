package io.heliograph.access.audit;

import com.google.common.util.concurrent.Uninterruptibles;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes audit events in arrival order, in batches. Events that can't be written are queued up to a
 * limit; beyond it they are dropped, and the audit log records how many. Thread-safe.
 */
public final class AuditLog implements Audit, AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(AuditLog.class);

  /** The queue limit. Queries and denials may use only half of it, to leave room for changes. */
  static final int WAITING_MAX = 4_000;

  /** Rate-limits denials, so that unauthenticated clients cannot fill the disk with them. */
  static final int REJECTIONS_PER_SECOND_MAX = 50;

  private static final int BATCH_MAX = 200;
  private static final Duration RETRY = Duration.ofSeconds(1);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

  /** The destination of the records. */
  @FunctionalInterface
  public interface Sink {
    /** Writes an OTLP logs request, and returns whether it is durable. */
    boolean write(byte[] request) throws InterruptedException;
  }

  private record Entry(LogRecord record, CompletableFuture<Boolean> isKept) {}

  /** Marks the end of the queue. */
  private static final Entry END =
      new Entry(LogRecord.getDefaultInstance(), new CompletableFuture<>());

  private final Sink sink;
  private final boolean auditsQueries;
  private final InstantSource clock;
  private final BlockingQueue<Entry> queue = new LinkedBlockingQueue<>();
  private final AtomicLong omitted = new AtomicLong();
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread writer = Thread.ofVirtual().name("audit-log").unstarted(this::write);

  private long rejectionSecond;
  private int rejections;

  private AuditLog(Sink sink, boolean auditsQueries, InstantSource clock) {
    this.sink = sink;
    this.auditsQueries = auditsQueries;
    this.clock = clock;
  }

  public static AuditLog start(Sink sink, boolean auditsQueries, InstantSource clock) {
    AuditLog audit = new AuditLog(sink, auditsQueries, clock);
    audit.writer.start();
    return audit;
  }

  @Override
  public CompletableFuture<Boolean> record(AuditEvent event) {
    if (event.kind() == AuditEvent.Kind.QUERY && !auditsQueries) {
      return CompletableFuture.completedFuture(true);
    }
    Instant now = clock.instant();
    if (!hasRoom(event.kind(), now)) {
      omitted.incrementAndGet();
      return CompletableFuture.completedFuture(false);
    }
    Entry entry = new Entry(AuditRecords.of(event, now), new CompletableFuture<>());
    queue.add(entry);
    return entry.isKept;
  }

  private boolean hasRoom(AuditEvent.Kind kind, Instant now) {
    return switch (kind) {
      case CHANGE -> queue.size() < WAITING_MAX;
      case QUERY -> queue.size() < WAITING_MAX / 2;
      case REFUSAL -> queue.size() < WAITING_MAX / 2 && countRejection(now);
    };
  }

  private synchronized boolean countRejection(Instant now) {
    if (now.getEpochSecond() != rejectionSecond) {
      rejectionSecond = now.getEpochSecond();
      rejections = 0;
    }
    return ++rejections <= REJECTIONS_PER_SECOND_MAX;
  }

  private void write() {
    List<Entry> batch = new ArrayList<>();
    try {
      boolean isLast = false;
      while (!isLast) {
        batch.clear();
        batch.add(queue.take());
        queue.drainTo(batch, BATCH_MAX);
        isLast = batch.remove(END);
        boolean isKept = write(batch);
        batch.forEach(entry -> entry.isKept.complete(isKept));
      }
    } catch (InterruptedException e) {
      log.warn("audit log: {} events were dropped at shutdown", batch.size() + queue.size());
    }
  }

  private boolean write(List<Entry> batch) throws InterruptedException {
    List<LogRecord> records = new ArrayList<>(batch.stream().map(Entry::record).toList());
    long omittedCount = omitted.getAndSet(0);
    if (omittedCount > 0) {
      records.add(AuditRecords.ofOmitted(omittedCount, clock.instant()));
    }
    byte[] request = AuditRecords.request(records);
    while (!records.isEmpty() && !sink.write(request)) {
      if (closing.await(RETRY.toMillis(), TimeUnit.MILLISECONDS)) {
        log.warn("audit log: {} events were dropped at shutdown", records.size());
        return false;
      }
    }
    return true;
  }

  /** Writes the queued events and stops the thread. */
  @Override
  public void close() {
    closing.countDown();
    queue.add(END);
    Uninterruptibles.joinUninterruptibly(writer, CLOSE_TIMEOUT);
    writer.interrupt();
  }
}

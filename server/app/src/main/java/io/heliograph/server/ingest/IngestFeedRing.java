package io.heliograph.server.ingest;

import io.heliograph.api.v1.IngestEvent;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.admin.IngestFeed;
import io.heliograph.receiver.ingest.IngestListener;
import io.heliograph.receiver.ingest.IngestOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A ring buffer of the receiver's latest requests, for subscribers. A writer never waits for a
 * reader: a reader that falls behind misses the oldest entries. Thread-safe.
 */
public final class IngestFeedRing implements IngestListener, IngestFeed {

  /** A few seconds at full load, or hours on a quiet system. */
  private static final int CAPACITY = 4_096;

  private record Entry(String tenant, io.heliograph.receiver.ingest.IngestEvent event) {}

  private final Entry[] ring = new Entry[CAPACITY];
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition added = lock.newCondition();
  private long written;
  private int waiting;

  @Override
  public void onRequest(io.heliograph.receiver.ingest.IngestEvent event) {
    lock.lock();
    try {
      ring[(int) (written % CAPACITY)] = new Entry(event.tenant(), event);
      written++;
      if (waiting > 0) {
        added.signalAll();
      }
    } finally {
      lock.unlock();
    }
  }

  @Override
  public Subscription subscribe(String tenant, int recent) {
    lock.lock();
    try {
      long from = written;
      int found = 0;
      while (found < recent && from > oldest()) {
        from--;
        if (at(from).tenant().equals(tenant)) {
          found++;
        }
      }
      return new Reader(tenant, from);
    } finally {
      lock.unlock();
    }
  }

  private long oldest() {
    return Math.max(0, written - CAPACITY);
  }

  private Entry at(long index) {
    return ring[(int) (index % CAPACITY)];
  }

  private final class Reader implements Subscription {

    private final String tenant;
    private long next;

    Reader(String tenant, long next) {
      this.tenant = tenant;
      this.next = next;
    }

    @Override
    public List<IngestEvent> next(Duration timeout) throws InterruptedException {
      List<Entry> entries = take(timeout.toNanos());
      return entries.stream().map(entry -> message(entry.event())).toList();
    }

    private List<Entry> take(long timeoutNanos) throws InterruptedException {
      long remainingNanos = timeoutNanos;
      lock.lock();
      waiting++;
      try {
        while (true) {
          List<Entry> entries = new ArrayList<>();
          for (next = Math.max(next, oldest()); next < written; next++) {
            if (at(next).tenant().equals(tenant)) {
              entries.add(at(next));
            }
          }
          if (!entries.isEmpty() || remainingNanos <= 0) {
            return entries;
          }
          remainingNanos = added.awaitNanos(remainingNanos);
        }
      } finally {
        waiting--;
        lock.unlock();
      }
    }

    @Override
    public void close() {
      // A reader holds no resources.
    }
  }

  private static IngestEvent message(io.heliograph.receiver.ingest.IngestEvent event) {
    IngestEvent.Builder message =
        IngestEvent.newBuilder()
            .setReceivedUnixNano(event.receivedUnixNanos())
            .setPeer(event.peer())
            .setProtocol(event.protocol())
            .setSignal(event.signal().map(Signal::label).orElse(""))
            .setSizeBytes(event.sizeBytes())
            .setSampleTraceId(event.sampleTraceId());
    switch (event.outcome()) {
      case IngestOutcome.Accepted accepted ->
          message
              .setAccepted(accepted.accepted())
              .setRejected(accepted.rejected())
              .setOutcome(accepted.rejected() > 0 ? "partial" : "ok")
              .setReason(accepted.message());
      case IngestOutcome.Malformed malformed ->
          message
              .setOutcome("failed")
              .setReason(malformed.field() + ": " + malformed.description());
      case IngestOutcome.TooLarge tooLarge ->
          message
              .setOutcome("failed")
              .setReason("larger than " + tooLarge.limitBytes() + " bytes after decompression");
      case IngestOutcome.Rejected rejected ->
          message.setOutcome("refused").setReason(rejected.reason());
      case IngestOutcome.Limited limited ->
          message.setOutcome("refused").setReason(limited.reason());
    }
    return message.build();
  }
}

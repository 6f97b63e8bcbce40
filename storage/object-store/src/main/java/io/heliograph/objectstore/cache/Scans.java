package io.heliograph.objectstore.cache;

import com.google.common.base.Ticker;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/** The recent scans of the most recently read objects. Any read may start a scan. Thread-safe. */
final class Scans {

  /** A read later than this after a scan's last read belongs to another search. */
  static final Duration SUCCESSOR_WITHIN = Duration.ofMillis(500);

  private static final int OBJECTS_MAX = 128;

  /** Allows for several concurrent searches, each of which also reads an index. */
  private static final int SCANS_PER_OBJECT_MAX = 16;

  private record LongScan(String key, Scan scan, long readAtNanos) {}

  private final Ticker ticker;
  private final Object lock = new Object();

  @GuardedBy("lock")
  private final SequencedMap<String, Deque<Scan>> byKey = new LinkedHashMap<>(16, 0.75f, true);

  @GuardedBy("lock")
  private @Nullable LongScan latest;

  Scans(Ticker ticker) {
    this.ticker = ticker;
  }

  /**
   * Records a read of whole blocks, and returns the ranges to read ahead. They may extend beyond
   * the object.
   */
  List<Range> advance(String key, Range read, long windowBytesMax) {
    long now = ticker.read();
    synchronized (lock) {
      Deque<Scan> scans = scansOf(key);
      Scan scan = removeNear(scans, read);
      if (scan == null) {
        scans.addFirst(new Scan(read));
        if (scans.size() > SCANS_PER_OBJECT_MAX) {
          scans.removeLast();
        }
        return tryHandOver(key, read, windowBytesMax, now);
      }
      scans.addFirst(scan);
      List<Range> ahead = scan.advance(read, windowBytesMax);
      if (scan.awaitsSuccessor()) {
        latest = new LongScan(key, scan, now);
      }
      return ahead;
    }
  }

  @GuardedBy("lock")
  private List<Range> tryHandOver(String key, Range read, long windowBytesMax, long nowNanos) {
    LongScan before = latest;
    if (before == null
        || before.key().equals(key)
        || nowNanos - before.readAtNanos() > SUCCESSOR_WITHIN.toNanos()) {
      return List.of();
    }
    latest = null;
    return before.scan().handOver(read, windowBytesMax);
  }

  @GuardedBy("lock")
  private Deque<Scan> scansOf(String key) {
    Deque<Scan> scans = byKey.computeIfAbsent(key, _ -> new ArrayDeque<>());
    if (byKey.size() > OBJECTS_MAX) {
      byKey.pollFirstEntry();
    }
    return scans;
  }

  private static @Nullable Scan removeNear(Deque<Scan> scans, Range read) {
    for (Iterator<Scan> latestFirst = scans.iterator(); latestFirst.hasNext(); ) {
      Scan scan = latestFirst.next();
      if (scan.isNear(read)) {
        latestFirst.remove();
        return scan;
      }
    }
    return null;
  }
}

package io.heliograph.server.ingest;

import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.ingestlog.LogReader;
import io.heliograph.ingestlog.TimeFrames;
import io.heliograph.receiver.ha.HaTracker;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exchanges the announcements of {@link HaTracker}s through a cluster's log. A lost announcement is
 * not repeated: the next scrape replaces it, and at worst a duplicate is stored. Thread-safe.
 */
public final class SampleAnnouncer implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(SampleAnnouncer.class);
  private static final String FRAME_TENANT = "_replica_samples";
  private static final Duration INTERVAL = Duration.ofMillis(200);

  private final long server = ThreadLocalRandom.current().nextLong();
  private final HaTracker tracker;
  private final IngestLog log;
  private final InstantSource clock;
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread thread =
      Thread.ofPlatform().name("ha-announcer").daemon().unstarted(this::run);

  private SampleAnnouncer(HaTracker tracker, IngestLog log, InstantSource clock) {
    this.tracker = tracker;
    this.log = log;
    this.clock = clock;
  }

  /** Starts the thread. Close the result before the log. */
  public static SampleAnnouncer start(HaTracker tracker, IngestLog log, InstantSource clock) {
    SampleAnnouncer announcer = new SampleAnnouncer(tracker, log, clock);
    announcer.thread.start();
    return announcer;
  }

  private void run() {
    do {
      try (LogReader frames = log.openReader(0, log.endOffset(0), Set.of(FrameKind.TIME))) {
        while (closing.getCount() > 0) {
          send();
          if (frames.poll(INTERVAL) instanceof LogEntry.Delivered(_, IngestFrame frame)
              && frame.tenant().equals(FRAME_TENANT)) {
            receive(new ByteInput(frame.payload(), frame.payloadOffset(), frame.payloadLength()));
          }
        }
        send();
      } catch (RuntimeException e) {
        // Outermost loop of the thread. The stores report a log that stays unreadable.
        LOG.debug("cannot exchange the samples of Prometheus replicas; retrying", e);
      }
    } while (!Uninterruptibles.awaitUninterruptibly(closing, INTERVAL));
  }

  private void send() {
    for (ByteOutput next = tracker.nextAnnouncement();
        next != null;
        next = tracker.nextAnnouncement()) {
      ByteOutput payload = new ByteOutput(Long.BYTES + next.length());
      payload.u64(server);
      payload.bytes(next);
      log.append(TimeFrames.frame(FRAME_TENANT, UnixNanos.of(clock.instant()), payload), _ -> {});
    }
  }

  private void receive(ByteInput payload) {
    if (payload.u64() != server) {
      tracker.announced(payload, clock.millis());
    }
  }

  @Override
  public void close() {
    closing.countDown();
    Uninterruptibles.joinUninterruptibly(thread);
  }
}

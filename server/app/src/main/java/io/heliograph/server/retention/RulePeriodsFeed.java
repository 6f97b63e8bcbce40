package io.heliograph.server.retention;

import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.ingestlog.LogReader;
import io.heliograph.ingestlog.TimeFrames;
import io.heliograph.storage.RulePeriods;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives the periods of retention rules on a shard server, which has no documents. It starts at
 * the end of the log, because earlier frames may lack a rule. It does not depend on the stores,
 * which may need data to expire before they can continue. Thread-safe.
 */
public final class RulePeriodsFeed implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(RulePeriodsFeed.class);
  private static final String FRAME_TENANT = "_rule_periods";
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final IngestLog log;
  private final ServerRetention retention;
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread thread =
      Thread.ofPlatform().name("retention-periods").daemon().unstarted(this::run);
  private volatile @Nullable LogReader reader;

  private RulePeriodsFeed(IngestLog log, ServerRetention retention) {
    this.log = log;
    this.retention = retention;
  }

  /** Starts the thread. Close the result before the log. */
  public static RulePeriodsFeed start(IngestLog log, ServerRetention retention) {
    RulePeriodsFeed feed = new RulePeriodsFeed(log, retention);
    feed.thread.start();
    return feed;
  }

  /** The frame for a shard's log. The periods must have been read just now. */
  public static IngestFrame frame(RulePeriods periods, long unixNanos) {
    ByteOutput payload = new ByteOutput(256);
    periods.encode(payload);
    return TimeFrames.frame(FRAME_TENANT, unixNanos, payload);
  }

  private void run() {
    do {
      try {
        log.acknowledgedOffset(0, TIMEOUT).ifPresent(this::follow);
      } catch (InterruptedException e) {
        return;
      } catch (RuntimeException e) {
        // Outermost loop of the thread. A lasting failure is reported as a pause of expiry.
        LOG.debug("cannot read the periods of retention rules; retrying", e);
      }
    } while (!Uninterruptibles.awaitUninterruptibly(closing, TIMEOUT));
  }

  private void follow(long fromOffset) {
    try (LogReader frames = log.openReader(0, fromOffset, Set.of(FrameKind.TIME))) {
      reader = frames;
      while (closing.getCount() > 0) {
        if (frames.poll(TIMEOUT) instanceof LogEntry.Delivered(_, IngestFrame frame)
            && frame.tenant().equals(FRAME_TENANT)) {
          retention.rulesRead(
              RulePeriods.decode(
                  new ByteInput(frame.payload(), frame.payloadOffset(), frame.payloadLength())));
        }
      }
    }
  }

  @Override
  public void close() {
    closing.countDown();
    Optional.ofNullable(reader).ifPresent(LogReader::wakeUp);
    Uninterruptibles.joinUninterruptibly(thread);
  }
}

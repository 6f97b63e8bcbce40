package io.heliograph.server.storage;

import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.base.log.LaneRule;
import io.heliograph.base.time.ServerClock;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.Lanes;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a server's {@link LaneSetting} to the log after its start. Thread-safe.
 *
 * <p>A backlog can contain a rule that the stores have not seen. The setting is therefore checked
 * at once, and again when the stores have caught up.
 */
public final class LaneAnnouncer implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(LaneAnnouncer.class);

  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /**
   * The state that decides what is written.
   *
   * @param rules the current rule of each store
   * @param areStoresBehind whether the stores still have a backlog from before the start
   */
  public record Inputs(Supplier<Collection<LaneRule>> rules, BooleanSupplier areStoresBehind) {}

  private final LaneSetting setting;
  private final Consumer<LaneRule> writer;
  private final Inputs inputs;
  private final ServerClock clock;
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread thread = Thread.ofVirtual().name("lane-rule").unstarted(this::run);
  private boolean hasChecked;

  LaneAnnouncer(LaneSetting setting, Consumer<LaneRule> writer, Inputs inputs, ServerClock clock) {
    this.setting = setting;
    this.writer = writer;
    this.inputs = inputs;
    this.clock = clock;
  }

  /** Makes the first check at once. Does not block. */
  public static LaneAnnouncer start(
      LaneSetting setting, IngestLog log, Inputs inputs, ServerClock clock) {
    LaneAnnouncer announcer =
        new LaneAnnouncer(setting, rule -> append(log, rule, clock), inputs, clock);
    if (!announcer.step()) {
      announcer.thread.start();
    }
    return announcer;
  }

  private void run() {
    boolean isDone = false;
    while (!isDone && clock.awaitNextRound(closing, INTERVAL)) {
      isDone = step();
    }
  }

  /** Makes a check if one is due, and returns whether that was the last. */
  boolean step() {
    boolean areBehind = inputs.areStoresBehind.getAsBoolean();
    if (!areBehind || !hasChecked) {
      hasChecked = true;
      setting.toAnnounce(inputs.rules.get(), areBehind).ifPresent(writer);
    }
    return !areBehind;
  }

  /** Retries while the log rejects the frame. */
  private static void append(IngestLog log, LaneRule rule, ServerClock clock) {
    log.append(
        Lanes.frame(rule.count(), rule.busyBytes(), UnixNanos.of(clock.instant())),
        result -> {
          switch (result) {
            case AppendResult.Appended appended ->
                LOG.atInfo()
                    .addKeyValue("lanes", rule.count())
                    .addKeyValue("busy_tenant_bytes", rule.busyBytes())
                    .addKeyValue("position", appended.position())
                    .log("set the number of indexing workers (lanes)");
            case AppendResult.Rejected rejected
                when rejected.reason() == AppendResult.Reason.CLOSED -> {}
            case AppendResult.Rejected rejected ->
                CompletableFuture.delayedExecutor(
                        rejected.retryAfter().toNanos(), TimeUnit.NANOSECONDS)
                    .execute(() -> append(log, rule, clock));
          }
        });
  }

  @Override
  public void close() {
    closing.countDown();
    Uninterruptibles.joinUninterruptibly(thread);
  }
}

package io.heliograph.server.storage;

import com.google.common.primitives.Ints;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.Lanes;
import io.heliograph.server.config.ConfigException;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.Settings;
import io.heliograph.storage.UnixNanos;
import io.heliograph.storage.engine.lane.Lane;
import java.time.InstantSource;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The number of lanes (indexing workers) that a server requests through the log at startup. An
 * explicit number is written whenever the stores may have a different one. An automatic number is
 * written only if it is greater, so that a small server does not slow down larger ones on the same
 * log. Immutable.
 */
public final class LaneSetting {

  private static final Logger LOG = LoggerFactory.getLogger(LaneSetting.class);

  private static final String AUTO = "auto";

  /** With more lanes, routing spans takes longer than indexing them. */
  private static final int AUTO_MAX = 8;

  private static final long HEAP_BYTES_PER_LANE = 120L << 20;

  private final int count;
  private final boolean isExplicit;

  private LaneSetting(int count, boolean isExplicit) {
    this.count = count;
    this.isExplicit = isExplicit;
  }

  /**
   * Reads the setting for a process with the given cores and heap.
   *
   * @throws ConfigException if it is not a valid lane count
   */
  public static LaneSetting read(Settings settings, int cores, long heapBytes) {
    String text = settings.text(ConfigKey.INGEST_LOG_LANES).trim();
    if (text.equalsIgnoreCase(AUTO)) {
      // The other half of the cores is for receiving and for queries.
      long fitting = Math.min(cores / 2, heapBytes / HEAP_BYTES_PER_LANE);
      return new LaneSetting(Math.clamp(fitting, 1, AUTO_MAX), false);
    }
    Integer count = Ints.tryParse(text);
    if (count == null || count < 1 || count > Lane.COUNT_MAX) {
      throw new ConfigException(
          "%s: %s (expected: auto, or 1 to %d)"
              .formatted(ConfigKey.INGEST_LOG_LANES.key(), text, Lane.COUNT_MAX));
    }
    return new LaneSetting(count, true);
  }

  /**
   * The lane count to write to the log, if any.
   *
   * @param storeLaneCounts the current lane count of each store
   * @param areBehind whether the log has frames that the stores have not seen
   */
  OptionalInt toAnnounce(List<Integer> storeLaneCounts, boolean areBehind) {
    boolean needsUpdate =
        isExplicit
            ? areBehind || storeLaneCounts.stream().anyMatch(lanes -> lanes != count)
            : storeLaneCounts.stream().allMatch(lanes -> lanes <= count)
                && storeLaneCounts.stream().anyMatch(lanes -> lanes < count);
    return needsUpdate ? OptionalInt.of(count) : OptionalInt.empty();
  }

  /** Appends the lane count if needed, and retries while the log rejects it. Does not block. */
  public void announce(Storage storage, boolean areBehind, InstantSource clock) {
    toAnnounce(List.copyOf(storage.laneCounts().values()), areBehind)
        .ifPresent(lanes -> append(storage.ingestLog(), lanes, clock));
  }

  private static void append(IngestLog log, int lanes, InstantSource clock) {
    long unixNanos = UnixNanos.of(clock.instant());
    log.append(
        Lanes.frame(lanes, unixNanos),
        result -> {
          switch (result) {
            case AppendResult.Appended appended ->
                LOG.atInfo()
                    .addKeyValue("lanes", lanes)
                    .addKeyValue("position", appended.position())
                    .log("set the number of indexing workers (lanes)");
            case AppendResult.Rejected rejected
                when rejected.reason() == AppendResult.Reason.CLOSED -> {}
            case AppendResult.Rejected rejected ->
                CompletableFuture.delayedExecutor(
                        rejected.retryAfter().toNanos(), TimeUnit.NANOSECONDS)
                    .execute(() -> append(log, lanes, clock));
          }
        });
  }
}

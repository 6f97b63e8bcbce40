package io.heliograph.server.storage;

import com.google.common.primitives.Ints;
import io.heliograph.base.log.LaneRule;
import io.heliograph.base.process.ProcessBudget;
import io.heliograph.server.config.ConfigException;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.Settings;
import java.util.Collection;
import java.util.Optional;

/**
 * The lanes (indexing workers) that a server requests through the log. An explicit number is
 * written whenever the stores may have a different one. An automatic number is written only if it
 * is greater, so that a small server does not slow down larger ones on the same log. Immutable.
 */
public final class LaneSetting {

  private static final String AUTO = "auto";

  private final int count;
  private final boolean isExplicit;
  private final long busyBytes;
  private final int workers;

  private LaneSetting(int count, boolean isExplicit, long busyBytes, ProcessBudget budget) {
    this.count = count;
    this.isExplicit = isExplicit;
    this.busyBytes = busyBytes;
    this.workers = Math.min(count, budget.threads());
  }

  /**
   * Reads the settings for a process.
   *
   * @throws ConfigException if the number of lanes is invalid
   */
  public static LaneSetting read(Settings settings, ProcessBudget budget) {
    long busyBytes = settings.sizeBytes(ConfigKey.INGEST_LOG_BUSY_TENANT_SIZE);
    String text = settings.text(ConfigKey.INGEST_LOG_LANES).trim();
    if (text.equalsIgnoreCase(AUTO)) {
      return new LaneSetting(budget.lanes(), false, busyBytes, budget);
    }
    Integer count = Ints.tryParse(text);
    if (count == null || count < 1 || count > LaneRule.COUNT_MAX) {
      throw new ConfigException(
          "%s: %s (expected: auto, or 1 to %d)"
              .formatted(ConfigKey.INGEST_LOG_LANES.key(), text, LaneRule.COUNT_MAX));
    }
    return new LaneSetting(count, true, busyBytes, budget);
  }

  /** The number of lanes of a store that this server runs at once, whatever the log sets. */
  public int workers() {
    return workers;
  }

  /**
   * The rule to write to the log, if any.
   *
   * @param stores the current rule of each store
   * @param areBehind whether the log has frames that the stores have not seen
   */
  Optional<LaneRule> toAnnounce(Collection<LaneRule> stores, boolean areBehind) {
    int highest = stores.stream().mapToInt(LaneRule::count).max().orElse(1);
    LaneRule wanted = new LaneRule(isExplicit ? count : Math.max(count, highest), busyBytes);
    boolean needsUpdate;
    if (isExplicit) {
      needsUpdate = areBehind || stores.stream().anyMatch(rule -> !rule.equals(wanted));
    } else {
      boolean isHigher = highest <= count && stores.stream().anyMatch(rule -> rule.count() < count);
      boolean hasOtherSize =
          stores.stream().anyMatch(rule -> rule.count() > 1 && rule.busyBytes() != busyBytes);
      needsUpdate = isHigher || hasOtherSize;
    }
    return needsUpdate ? Optional.of(wanted) : Optional.empty();
  }
}

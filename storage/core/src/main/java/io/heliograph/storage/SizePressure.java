package io.heliograph.storage;

import io.heliograph.base.blocker.Blocker;
import io.heliograph.base.blocker.Remedy;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** The effects of size limits on tenants with retention rules. Immutable. */
public record SizePressure(List<EarlyThinning> thinnings, List<Risk> risks) {

  /**
   * A request to thin data as if it had reached an age.
   *
   * @param position the end offset of partitions, or the start of a day of metrics
   */
  public record EarlyThinning(String signal, String tenant, long position, Duration age) {}

  /**
   * A size limit will drop data that rules keep, or has recently done so.
   *
   * @param setting the limit's name, without the signal
   */
  public record Risk(
      String signal, String tenant, String setting, long dropUnixNanos, boolean isDropped) {

    /** Does not name the tenant. */
    public Blocker blocker() {
      return new Blocker(
          "the size limit %s.%s %s data that retention rules keep at %s"
              .formatted(
                  signal,
                  setting,
                  isDropped ? "dropped" : "will drop",
                  Instant.EPOCH.plusNanos(dropUnixNanos).truncatedTo(ChronoUnit.SECONDS)),
          Remedy.RAISE_SIZE_LIMIT);
    }
  }

  public SizePressure of(String tenant) {
    return new SizePressure(
        thinnings.stream().filter(it -> it.tenant.equals(tenant)).toList(),
        risks.stream().filter(it -> it.tenant.equals(tenant)).toList());
  }
}

package io.heliograph.base.log;

import static com.google.common.base.Preconditions.checkArgument;

/**
 * How the log divides tenants among lanes. See docs/format/log-contract.md.
 *
 * @param count the number of lanes of a busy tenant; any other tenant has one
 * @param busyBytes the payload within a minute that makes a tenant busy; 0 if every tenant is
 */
public record LaneRule(int count, long busyBytes) {

  /** The maximum number of lanes. */
  public static final int COUNT_MAX = 64;

  /** The rule of a log that has never set one. */
  public static final LaneRule ONE = all(1);

  public LaneRule {
    checkArgument(
        count >= 1 && count <= COUNT_MAX,
        "invalid number of lanes: %s (expected: 1 to %s)",
        count,
        COUNT_MAX);
    checkArgument(busyBytes >= 0, "invalid size of a busy tenant: %s (expected: >= 0)", busyBytes);
    busyBytes = count == 1 ? 0 : busyBytes;
  }

  /** Gives every tenant all lanes. */
  public static LaneRule all(int count) {
    return new LaneRule(count, 0);
  }

  /** Whether a tenant's number of lanes depends on its load. */
  public boolean followsLoad() {
    return busyBytes > 0;
  }

  /** The number of lanes of a tenant that has sent nothing under this rule. */
  public int initialCount() {
    return followsLoad() ? 1 : count;
  }
}

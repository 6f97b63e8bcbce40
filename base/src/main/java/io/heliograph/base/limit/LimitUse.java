package io.heliograph.base.limit;

/**
 * How much of a limit is in use on this server.
 *
 * @param tenant empty if all tenants share the limit
 * @param subject for a limit that applies to each service or metric, the name of the fullest one;
 *     otherwise empty
 * @param used at least {@code max} while the limit takes effect
 */
public record LimitUse(Limit limit, String tenant, String subject, long used, long max) {

  public LimitUse by(String fullest) {
    return new LimitUse(limit, tenant, fullest, used, max);
  }

  /** 1 or more if the limit is reached. */
  public double ratio() {
    return max <= 0 ? 1 : (double) used / (double) max;
  }
}

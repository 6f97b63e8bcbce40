package io.heliograph.base.limit;

/**
 * Describes a limit at which the server drops, rejects or stops watching something. The code that
 * enforces the limit declares it as a constant. A cache or the length of a list is no such limit.
 *
 * @param name a label value of the server's metrics, such as {@code series_per_metric}. It ends in
 *     {@code _bytes} for a size, and must not change after a release
 * @param title such as "Series of one metric"
 * @param effect full sentences: what happens at the limit, and what the operator can do
 */
public record Limit(String name, String title, String effect) {

  /** The part of this limit that one service may use. */
  public Limit perService() {
    return new Limit(name + "_per_service", title + ", per service", effect);
  }

  public LimitUse ofTenant(String tenant, long used, long max) {
    return new LimitUse(this, tenant, "", used, max);
  }

  /** The use of a limit that all tenants share. */
  public LimitUse ofServer(long used, long max) {
    return ofTenant("", used, max);
  }
}

package io.heliograph.metricstore.manifest;

import com.google.common.collect.ImmutableSortedMap;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.storage.Retention;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/** The effects of retention rules, for the tenants that have any. Immutable. */
public record RetentionState(Map<String, TenantRetention> tenants) {

  public static final RetentionState NONE = new RetentionState(Map.of());

  public RetentionState {
    tenants = ImmutableSortedMap.copyOf(tenants);
  }

  public TenantRetention of(String tenant) {
    return tenants.getOrDefault(tenant, TenantRetention.NONE);
  }

  /**
   * The age up to which a tenant's points are accepted: the configured one, or that of a longer
   * rule.
   */
  public Duration ageOf(String tenant, Retention configured) {
    return Retention.extend(configured.ageOf(tenant), of(tenant).extension());
  }

  public RetentionState with(String tenant, TenantRetention changed) {
    Map<String, TenantRetention> next = new TreeMap<>(tenants);
    next.put(tenant, changed);
    next.remove(tenant, TenantRetention.NONE);
    return new RetentionState(next);
  }

  void encode(ByteOutput out) {
    out.varint(tenants.size());
    tenants.forEach((tenant, retention) -> {
      out.string(tenant);
      retention.encode(out);
    });
  }

  public static RetentionState decode(ByteInput in) {
    Map<String, TenantRetention> tenants = new TreeMap<>();
    for (int i = in.count(); i > 0; i--) {
      tenants.put(in.string(), TenantRetention.decode(in));
    }
    return new RetentionState(tenants);
  }
}

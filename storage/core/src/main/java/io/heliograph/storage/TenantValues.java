package io.heliograph.storage;

import java.util.Map;
import java.util.Optional;

/** Per-tenant settings, where {@code *} is the default for all tenants except the server's own. */
public final class TenantValues {

  private static final String OTHERS = "*";

  private TenantValues() {}

  /** Returns the value that applies to a tenant, if any. */
  public static <T> Optional<T> of(Map<String, T> values, String tenant) {
    T own = values.get(tenant);
    return Optional.ofNullable(own != null || tenant.startsWith("_") ? own : values.get(OTHERS));
  }
}

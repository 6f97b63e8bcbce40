package io.heliograph.storage;

import java.util.Map;
import java.util.Optional;

/** Per-tenant settings, where {@code *} is the default for all tenants except the server's own. */
public final class TenantValues {

  private static final String WILDCARD = "*";

  private TenantValues() {}

  /** Returns the value that applies to a tenant, if any. */
  public static <T> Optional<T> of(Map<String, T> values, String tenant) {
    T value = values.get(tenant);
    return Optional.ofNullable(
        value != null || tenant.startsWith("_") ? value : values.get(WILDCARD));
  }
}

package io.heliograph.storage;

import java.util.Map;
import java.util.Optional;

/** Settings by tenant, in which {@code *} stands for each other tenant but the server's own. */
public final class TenantValues {

  private static final String OTHERS = "*";

  private TenantValues() {}

  /** The value that holds for a tenant, if any does. */
  public static <T> Optional<T> of(Map<String, T> values, String tenant) {
    T own = values.get(tenant);
    return Optional.ofNullable(own != null || tenant.startsWith("_") ? own : values.get(OTHERS));
  }
}

package io.heliograph.query;

import io.heliograph.api.v1.RedactionCount;
import io.heliograph.query.usage.TenantAccounts;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A server without limits that has received nothing. Immutable. */
final class NoAccounts implements TenantAccounts {

  @Override
  public long startUnixNanos() {
    return 1;
  }

  @Override
  public Set<String> senders() {
    return Set.of();
  }

  @Override
  public Received received(String tenant) {
    return new Received(0, 0, 0, 0, 0);
  }

  @Override
  public Limits limits(String tenant) {
    return new Limits(0, 0, 0, Map.of());
  }

  @Override
  public List<RedactionCount> redactions(String tenant) {
    return List.of();
  }
}

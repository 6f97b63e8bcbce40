package io.heliograph.query.usage;

import io.heliograph.api.v1.RedactionCount;
import io.heliograph.ingestlog.Signal;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The server's figures on tenants, other than their stored data. Thread-safe. */
public interface TenantAccounts {

  /**
   * A tenant's ingest counts since startup.
   *
   * @param bytes the total size of acknowledged requests
   * @param limitedRequests requests rejected by the tenant's rate limits
   * @param bytesPerSecond the byte rate over about the last minute; {@code itemsPerSecond} covers
   *     the same period
   */
  record Received(
      long bytes, long items, long limitedRequests, double bytesPerSecond, double itemsPerSecond) {}

  /** A tenant's limits on ingest and storage; 0 where it has no limit of its own. */
  record Limits(
      long bytesPerSecond, long itemsPerSecond, long series, Map<Signal, Long> sizesBytes) {}

  /** When the server started. */
  long startUnixNanos();

  /** The tenants that have sent data since startup. */
  Set<String> senders();

  Received received(String tenant);

  Limits limits(String tenant);

  /** The redactions of the tenant's data since startup. */
  List<RedactionCount> redactions(String tenant);
}

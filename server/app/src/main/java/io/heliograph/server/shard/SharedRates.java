package io.heliograph.server.shard;

import io.heliograph.cluster.Member;
import io.heliograph.cluster.ServerDetails;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.storage.budget.TenantBuckets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Makes rate limits apply to all front servers together. Each server puts its tenants' demand into
 * its heartbeats, and admits its share of each rate. Thread-safe.
 */
public final class SharedRates {

  private final Map<String, TenantBuckets> limits = new ConcurrentHashMap<>();
  private volatile Map<String, Map<String, Long>> demand = Map.of();

  /** Adds a limit that this server enforces. Servers without that limit get no share of it. */
  public void add(ConfigKey limit, TenantBuckets buckets) {
    limits.put(limit.key(), buckets);
  }

  /** The demand for the next heartbeat, by limit and tenant. */
  public Map<String, Map<String, Long>> demand() {
    return demand;
  }

  /** Measures the demand, and sets the shares. To be called once per heartbeat interval. */
  void step(List<Member> others) {
    List<ServerDetails> reports =
        others.stream().filter(Member::isRunning).map(Member::details).toList();
    Map<String, Map<String, Long>> measured = new HashMap<>();
    limits.forEach((limit, buckets) -> {
      Map<String, Long> localDemand = buckets.takeDemand();
      measured.put(limit, localDemand);
      buckets.share(
          localDemand,
          reports.stream()
              .flatMap(report -> Stream.ofNullable(report.demand().get(limit)))
              .toList());
    });
    demand = Map.copyOf(measured);
  }
}

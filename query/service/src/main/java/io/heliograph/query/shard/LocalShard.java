package io.heliograph.query.shard;

import io.heliograph.consumer.PagedSignalStore;
import io.heliograph.ingestlog.Signal;
import io.heliograph.logindex.LogIndex;
import io.heliograph.metricstore.MetricStore;
import io.heliograph.profilestore.ProfileStore;
import io.heliograph.tracestore.TraceStore;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;

/** This server's shard, as the parts of queries see it. Thread-safe. */
public final class LocalShard {

  private final int number;
  private final TraceStore traces;
  private final LogIndex logs;
  private final MetricStore metrics;
  private final ProfileStore profiles;
  private final Shards shards;
  private final long processId = ThreadLocalRandom.current().nextLong() | 1;

  LocalShard(
      int number,
      TraceStore traces,
      LogIndex logs,
      MetricStore metrics,
      ProfileStore profiles,
      Shards shards) {
    this.number = number;
    this.traces = traces;
    this.logs = logs;
    this.metrics = metrics;
    this.profiles = profiles;
    this.shards = shards;
  }

  public int number() {
    return number;
  }

  public TraceStore traces() {
    return traces;
  }

  public LogIndex logs() {
    return logs;
  }

  public MetricStore metrics() {
    return metrics;
  }

  public ProfileStore profiles() {
    return profiles;
  }

  /** Reads the store of any signal, with the function for its kind of store. */
  public <T> T read(
      Signal signal, Function<PagedSignalStore<?>, T> ofPages, Function<MetricStore, T> ofMetrics) {
    return switch (signal) {
      case TRACES -> ofPages.apply(traces);
      case LOGS -> ofPages.apply(logs);
      case METRICS -> ofMetrics.apply(metrics);
      case PROFILES -> ofPages.apply(profiles);
    };
  }

  /** The tenants that have data of a signal. */
  public List<String> tenants(Signal signal) {
    return read(signal, PagedSignalStore::tenants, MetricStore::tenants);
  }

  /** All shards, for a part that needs data from others. */
  public Shards shards() {
    return shards;
  }

  /** Identifies this run of the server. Never 0. */
  public long processId() {
    return processId;
  }
}

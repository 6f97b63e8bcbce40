package io.heliograph.retention;

import io.heliograph.metricstore.deletion.SeriesThinning;
import io.heliograph.storage.thinning.Thinning;
import java.time.Duration;
import java.util.List;

/** The settings, clocks and ingest log of this server, as retention rules use them. Thread-safe. */
public interface RetentionHost {

  RetentionLimits limits(String tenant);

  /** The PromQL selectors of the series that a tenant's SLOs read, in a stable order. */
  List<String> sloSelectors(String tenant);

  /** The wall clock. */
  long wallUnixNanos();

  /** A time that has passed even if the wall clock is wrong. Only this time makes data due. */
  long trustedUnixNanos();

  /** The running servers of this shard that may be too old to apply decisions. */
  List<String> olderServers();

  /**
   * Waits until this server's stores have applied all acknowledged frames.
   *
   * @throws io.grpc.StatusRuntimeException UNAVAILABLE after a timeout
   */
  void awaitApplied() throws InterruptedException;

  /**
   * Appends a change of a store's expiry to this shard's log. Like the other appends, it returns
   * once the frame is durable, and fails with UNAVAILABLE if the log rejects it.
   *
   * @param period zero to end the extension
   * @param ages the ages at which the data is thinned, ascending
   */
  void extend(String tenant, RuleSignal signal, Duration period, List<Duration> ages)
      throws InterruptedException;

  /** Appends a decision about spans or log records. */
  void thin(String tenant, RuleSignal signal, Thinning decision) throws InterruptedException;

  /** Appends a decision about series. */
  void thin(SeriesThinning decision) throws InterruptedException;
}

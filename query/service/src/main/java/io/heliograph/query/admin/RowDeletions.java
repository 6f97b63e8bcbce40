package io.heliograph.query.admin;

import io.heliograph.metricstore.write.DeletedSeries;
import io.heliograph.storage.engine.deletion.DeletedRows;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import java.util.concurrent.CompletableFuture;

/**
 * Has items deleted that were acknowledged before, on every server that has them. A deletion that
 * was asked for goes on whether somebody waits for it or not. Thread-safe.
 *
 * <p>Each method's answer completes when no reader finds the items any more, nor any after a crash;
 * with an {@link IllegalArgumentException} if the filter is malformed, with another exception if
 * the disk refuses or a partition is damaged. It is cancelled if the server stops before.
 */
public interface RowDeletions {

  /**
   * Deletes the spans that match.
   *
   * @param range in which the spans start
   */
  CompletableFuture<DeletedRows> spans(String tenant, Filter filter, TimeRange range);

  /**
   * Deletes the log records that match.
   *
   * @param range of the time that records are ordered by
   */
  CompletableFuture<DeletedRows> logRecords(String tenant, Filter filter, TimeRange range);

  /** Deletes the data points within a range of the series that match. */
  CompletableFuture<DeletedSeries> dataPoints(String tenant, Filter filter, TimeRange range);
}

package io.heliograph.query.call;

import io.heliograph.storage.LogEnds;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** How far the stores are behind what has been acknowledged. Thread-safe. */
public interface Watermark {

  /**
   * One store's progress.
   *
   * @param signal traces, logs or metrics
   * @param applied searchable frames
   * @param checkpointed frames that are durable in the store
   */
  record StoreProgress(String signal, LogEnds applied, LogEnds checkpointed) {}

  /** The frames that have been acknowledged. */
  LogEnds acknowledged();

  List<StoreProgress> stores();

  /**
   * The stores that do not yet show everything that had been acknowledged when the server started,
   * and what answers lack for that reason; empty for good once all have caught up.
   */
  Map<String, String> behind();

  /**
   * Waits until every store shows to searches what was acknowledged when the call began.
   *
   * @return false when {@code patience} ran out first
   */
  boolean awaitApplied(Duration patience) throws InterruptedException;

  /**
   * Waits until every store shows to searches the frames below {@code ends}, which another server
   * on the same log may have reached before this one.
   *
   * @return false when {@code patience} ran out first
   */
  boolean awaitApplied(LogEnds ends, Duration patience) throws InterruptedException;

  /**
   * Makes every store durable up to what was acknowledged when the call began.
   *
   * @return false when {@code patience} ran out first
   */
  boolean flush(Duration patience) throws InterruptedException;
}

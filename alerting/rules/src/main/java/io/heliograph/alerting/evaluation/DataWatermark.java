package io.heliograph.alerting.evaluation;

import io.heliograph.alerting.query.Language;
import java.time.Duration;

/**
 * Lets rules wait until received data is visible to queries, which takes a short time. Thread-safe.
 */
@FunctionalInterface
public interface DataWatermark {

  /** The watermark for sources whose data is visible immediately. */
  DataWatermark IMMEDIATE = () -> timeout -> true;

  /** Returns a mark that covers all data received so far. */
  Mark mark();

  /** Returns a mark for the data that the given language queries. */
  default Mark mark(Language language) {
    return mark();
  }

  /** A position in the received data. */
  @FunctionalInterface
  interface Mark {

    /**
     * Waits until all data before the mark is visible to queries. May be called again.
     *
     * @return false if that takes longer than {@code timeout}
     */
    boolean awaitApplied(Duration timeout) throws InterruptedException;
  }
}

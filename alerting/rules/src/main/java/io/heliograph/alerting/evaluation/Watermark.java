package io.heliograph.alerting.evaluation;

import io.heliograph.alerting.query.Language;
import java.time.Duration;

/**
 * The port that tells how far the series are: what was received is found a little later.
 * Thread-safe.
 */
@FunctionalInterface
public interface Watermark {

  /** Everything is found at once. */
  Watermark IMMEDIATE = () -> patience -> true;

  /** A mark behind everything that has been received up to now. */
  Mark mark();

  /** The same for what expressions in a language look at. */
  default Mark mark(Language language) {
    return mark();
  }

  /** A place in what is received. */
  @FunctionalInterface
  interface Mark {

    /**
     * Waits until everything before the mark is found. May be called again.
     *
     * @return false if that takes longer than {@code patience}
     */
    boolean awaitApplied(Duration patience) throws InterruptedException;
  }
}

package io.heliograph.objectstore;

import com.google.common.collect.Comparators;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Retries after a {@link TransientStoreException}, with exponential backoff, until a timeout.
 * Intended for work that is not repeated periodically, such as server startup. Immutable.
 */
public final class Retries {

  private static final Logger LOG = LoggerFactory.getLogger(Retries.class);

  private static final Duration BACKOFF_MIN = Duration.ofMillis(100);
  private static final Duration BACKOFF_MAX = Duration.ofSeconds(5);

  /** Work that is safe to repeat. */
  public interface Attempt<T> {
    T run() throws IOException, InterruptedException;
  }

  interface Sleeper {
    void sleep(Duration duration) throws InterruptedException;
  }

  private final Duration timeout;
  private final LongSupplier nanoTime;
  private final Sleeper sleeper;

  Retries(Duration timeout, LongSupplier nanoTime, Sleeper sleeper) {
    this.timeout = timeout;
    this.nanoTime = nanoTime;
    this.sleeper = sleeper;
  }

  /** No attempt begins later than {@code timeout} after the first. */
  public static Retries within(Duration timeout) {
    return new Retries(timeout, System::nanoTime, Thread::sleep);
  }

  /**
   * @throws IOException the failure of the last attempt
   */
  public <T> T run(Attempt<T> attempt) throws IOException {
    try {
      return retry(attempt);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("request to the object store: interrupted");
    }
  }

  private <T> T retry(Attempt<T> attempt) throws IOException, InterruptedException {
    long startNanos = nanoTime.getAsLong();
    Duration backoff = BACKOFF_MIN;
    while (true) {
      try {
        return attempt.run();
      } catch (TransientStoreException e) {
        if (backoff.plusNanos(nanoTime.getAsLong() - startNanos).compareTo(timeout) > 0) {
          throw e;
        } else if (backoff.equals(BACKOFF_MAX)) {
          LOG.atWarn().addKeyValue("why", e.getMessage()).log("waiting for the object store");
        }
      }
      sleeper.sleep(backoff);
      backoff = Comparators.min(backoff.multipliedBy(2), BACKOFF_MAX);
    }
  }
}

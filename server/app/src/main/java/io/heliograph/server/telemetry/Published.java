package io.heliograph.server.telemetry;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The latest result of a measurement that can block, for readers that must not, such as gauges and
 * the status. A virtual thread repeats the measurement. Thread-safe.
 */
public final class Published<T> implements Supplier<T>, AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Published.class);

  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread thread;
  private volatile T latest;

  private Published(String name, Duration interval, Supplier<T> measurement) {
    this.latest = measurement.get();
    this.thread =
        Thread.ofVirtual().name("publish-" + name).unstarted(() -> run(interval, measurement));
  }

  /** Measures once on the caller's thread, and then after each interval. */
  public static <T> Published<T> start(String name, Duration interval, Supplier<T> measurement) {
    Published<T> published = new Published<>(name, interval, measurement);
    published.thread.start();
    return published;
  }

  private void run(Duration interval, Supplier<T> measurement) {
    boolean isFailing = false;
    while (!Uninterruptibles.awaitUninterruptibly(closing, interval)) {
      try {
        latest = measurement.get();
        isFailing = false;
      } catch (RuntimeException e) {
        // Outermost loop of the thread: the next measurement may succeed.
        if (!isFailing) {
          LOG.warn("{} failed, so its last value stays in use; will retry", thread.getName(), e);
        }
        isFailing = true;
      }
    }
  }

  @Override
  public T get() {
    return latest;
  }

  /** Waits for a measurement in progress. Idempotent. */
  @Override
  public void close() {
    closing.countDown();
    Uninterruptibles.joinUninterruptibly(thread);
  }
}

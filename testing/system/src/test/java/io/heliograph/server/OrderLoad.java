package io.heliograph.server;

import static io.heliograph.server.ClusterFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Sends at most 200 {@link Orders} per second, without retries, until closed. Thread-safe. */
final class OrderLoad implements AutoCloseable {

  private static final Duration INTERVAL = Duration.ofMillis(250);
  private static final int BATCH_SIZE = 50;

  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final AtomicInteger count = new AtomicInteger();
  private final String service;
  private final Future<?> sending;

  OrderLoad(ServerClient receiver, String service) {
    this.service = service;
    sending =
        thread.scheduleWithFixedDelay(
            () -> {
              Orders orders = new Orders(service, count.get(), BATCH_SIZE);
              var _ = receiver.send(orders.spans());
              receiver.send(orders.logs());
              count.addAndGet(BATCH_SIZE);
            },
            0,
            INTERVAL.toMillis(),
            TimeUnit.MILLISECONDS);
  }

  /** All acknowledged orders. */
  Orders sent() {
    return new Orders(service, 0, count.get());
  }

  /** Returns after the load has continued for at least this long. */
  void continueFor(Duration duration) {
    long wanted = count.get() + (duration.dividedBy(INTERVAL) + 1) * BATCH_SIZE;
    await().atMost(TIMEOUT).until(() -> sending.isDone() || count.get() >= wanted);
    assertThat(sending).as("the load").isNotDone();
  }

  @Override
  public void close() {
    thread.close();
  }
}

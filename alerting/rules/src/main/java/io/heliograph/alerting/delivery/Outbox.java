package io.heliograph.alerting.delivery;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The pending messages for one receiver, and the virtual thread that sends them. Thread-safe. */
public final class Outbox<P extends PendingNotification<P>> implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(Outbox.class);

  /** How long closing waits for a slow receiver. */
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

  private final Destination destination;
  private final Channel channel;
  private final LongAdder sent = new LongAdder();
  private final LongAdder dropped = new LongAdder();
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final Thread thread;

  /** This field and the next are guarded by the lock. */
  private final OutboxQueue<P> queue;

  private boolean isClosing;

  /** Confined to the thread. */
  private boolean isFailing;

  private Outbox(Destination destination, DeliveryPolicy delivery, Optional<SSLContext> tls) {
    this.destination = destination;
    this.channel = Channel.open(destination, delivery.timeout(), tls);
    this.queue =
        new OutboxQueue<>(delivery, pendingNotification -> dropped.add(count(pendingNotification)));
    this.thread = Thread.ofVirtual().name("notifier-" + destination.address()).unstarted(this::run);
  }

  /**
   * Starts the thread.
   *
   * @param tls the TLS context; empty for the JVM's default trust store
   */
  public static <P extends PendingNotification<P>> Outbox<P> start(
      Destination destination, DeliveryPolicy delivery, Optional<SSLContext> tls) {
    Outbox<P> outbox = new Outbox<>(destination, delivery, tls);
    outbox.thread.start();
    return outbox;
  }

  public Destination destination() {
    return destination;
  }

  /** Queues a message without blocking. */
  public void add(P pendingNotification) {
    change(() -> queue.add(pendingNotification));
  }

  private void change(Runnable change) {
    lock.lock();
    try {
      change.run();
      changed.signal();
    } finally {
      lock.unlock();
    }
  }

  private int count(P pendingNotification) {
    return destination instanceof Destination.Alertmanager
        ? pendingNotification.message().alerts().size()
        : 1;
  }

  public DeliveryStatistics statistics() {
    lock.lock();
    try {
      int waiting = queue.notifications().mapToInt(this::count).sum();
      return new DeliveryStatistics(
          destination.address().toString(), sent.sum(), dropped.sum(), waiting);
    } finally {
      lock.unlock();
    }
  }

  private void run() {
    try {
      for (OutboxQueue.Waiting<P> next = next(); next != null; next = next()) {
        if (next.pendingNotification().isWanted()) {
          send(next);
        } else {
          next.pendingNotification().onDiscarded();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Waits for the next message. Returns null once the outbox is closed and empty. */
  private OutboxQueue.@Nullable Waiting<P> next() throws InterruptedException {
    lock.lockInterruptibly();
    try {
      while (!isClosing && queue.delayNanos(System.nanoTime()) > 0) {
        var _ = changed.awaitNanos(queue.delayNanos(System.nanoTime()));
      }
      return queue.isEmpty() ? null : queue.next();
    } finally {
      lock.unlock();
    }
  }

  private void send(OutboxQueue.Waiting<P> waiting) throws InterruptedException {
    DeliveryResult result = channel.send(waiting.pendingNotification().message());
    logResult(result);
    if (result.isComplete()) {
      sent.add(count(waiting.pendingNotification()));
      waiting.pendingNotification().onAccepted();
    }
    change(() -> {
      boolean isGivenUp = isClosing && !result.isComplete();
      queue.onResult(
          waiting, isGivenUp ? DeliveryResult.rejected("closed") : result, System.nanoTime());
    });
  }

  private void logResult(DeliveryResult result) {
    if (!result.isComplete() && !isFailing) {
      log.warn("notification delivery failed: {}: {}", destination.address(), result.text());
    } else if (result.isComplete() && isFailing) {
      log.info("notification delivery recovered: {}", destination.address());
    }
    isFailing = !result.isComplete();
  }

  /** Tries each queued message once, until the close timeout expires. Idempotent. */
  @Override
  public void close() {
    change(() -> isClosing = true);
    try {
      if (!thread.join(CLOSE_TIMEOUT)) {
        log.warn(
            "shutting down with undelivered notifications: receiver={} pending={}",
            destination.address(),
            statistics().waiting());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      thread.interrupt();
      channel.close();
    }
  }
}

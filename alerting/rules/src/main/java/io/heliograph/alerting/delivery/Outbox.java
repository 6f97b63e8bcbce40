package io.heliograph.alerting.delivery;

import io.heliograph.alerting.message.NotificationMessage;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The groups of alerts that are due for one receiver, and the virtual thread that sends them. It
 * holds no messages: a group stays due until its {@link MessageSource} removes it, and each attempt
 * sends the group's current state. Thread-safe; it calls no source while it holds its lock.
 */
public final class Outbox implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(Outbox.class);

  /** How long closing waits for a slow receiver. */
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

  /** How long closing then waits for the aborted request to be recorded. */
  private static final Duration ABORT_TIMEOUT = Duration.ofSeconds(1);

  private final Destination destination;
  private final Channel channel;
  private final SendRates rates;
  private final DeferredMail deferred = new DeferredMail(this);
  private final LongAdder sent = new LongAdder();
  private final LongAdder failed = new LongAdder();
  private final LongAdder dropped = new LongAdder();
  private final Thread thread;
  private volatile int waiting;

  /** This field and the next two are guarded by this. */
  private final OutboxQueue queue;

  private boolean isSending;
  private boolean isClosing;

  /** Confined to the thread. */
  private boolean isFailing;

  private Outbox(
      Destination destination, DeliveryPolicy delivery, SendRates rates, Optional<SSLContext> tls) {
    this.rates = rates;
    this.destination = destination;
    this.channel = Channel.open(destination, delivery.timeout(), tls);
    this.queue = new OutboxQueue(destination, delivery);
    this.thread = Thread.ofVirtual().name("notifier-" + destination.address()).unstarted(this::run);
  }

  /**
   * Starts the thread.
   *
   * @param tls the TLS context; empty for the JVM's default trust store
   */
  public static Outbox start(
      Destination destination, DeliveryPolicy delivery, SendRates rates, Optional<SSLContext> tls) {
    Outbox outbox = new Outbox(destination, delivery, rates, tls);
    outbox.thread.start();
    return outbox;
  }

  public Destination destination() {
    return destination;
  }

  /**
   * Marks a group as due.
   *
   * @param isUrgent whether it goes before the other groups
   */
  public synchronized void put(MessageSource source, String groupId, boolean isUrgent, int alerts) {
    queue.put(source, groupId, isUrgent, count(alerts));
    waiting = queue.count();
    notifyAll();
  }

  /** Marks a group as no longer due. */
  public synchronized void remove(MessageSource source, String groupId) {
    queue.remove(source, groupId);
    waiting = queue.count();
  }

  /** Counts a notification that its source has given up. */
  public void onDropped(int alerts) {
    dropped.add(count(alerts));
  }

  private int count(int alerts) {
    return destination instanceof Destination.Alertmanager ? alerts : 1;
  }

  /** Takes no lock. */
  public DeliveryStatistics statistics() {
    return new DeliveryStatistics(
        destination.address().toString(), sent.sum(), failed.sum(), dropped.sum(), waiting);
  }

  private void run() {
    try {
      while (awaitDue()) {
        SendRate rate = use(rates.shared(destination));
        rate.lock.lockInterruptibly();
        try {
          sendNext();
        } finally {
          rate.lock.unlock();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized SendRate use(Optional<SendRate> shared) {
    shared.ifPresent(queue::use);
    return queue.rate();
  }

  private void sendNext() throws InterruptedException {
    OutboxQueue.Batch batch = next();
    if (batch == null) {
      return;
    }
    try {
      send(batch);
    } catch (RuntimeException e) {
      // Outermost loop of the thread: the other groups must still be sent.
      log.error("building a notification for {} failed; will retry", destination.address(), e);
      onResult(batch, DeliveryResult.rejected(e.toString()));
    }
  }

  /** Returns null if another receiver has taken the token, or no group is due any more. */
  private synchronized OutboxQueue.@Nullable Batch next() {
    long now = rates.elapsedNanos();
    return queue.readyAt() <= now ? queue.next(now) : null;
  }

  /** Waits until a message may be sent. Returns false when the thread should end. */
  private synchronized boolean awaitDue() throws InterruptedException {
    isSending = false;
    while (true) {
      long now = rates.elapsedNanos();
      long delayNanos = queue.readyAt() - now;
      if (isClosing && (isFailing || delayNanos > CLOSE_TIMEOUT.toNanos())) {
        return false;
      }
      if (delayNanos <= 0) {
        isSending = true;
        return true;
      }
      notifyAll();
      TimeUnit.NANOSECONDS.timedWait(this, delayNanos);
    }
  }

  private void send(OutboxQueue.Batch batch) throws InterruptedException {
    PendingNotification notification = batch.source().compose(batch.groupIds()).orElse(null);
    if (notification == null) {
      return;
    }
    NotificationMessage message = notification.message();
    DeliveryResult result;
    try {
      result = channel.send(message);
    } catch (InterruptedException e) {
      notification.onFailed("no response before the server stopped");
      throw e;
    }
    onResult(batch, result);
    deferred.onResult(message, result, rates.elapsedNanos());
    (result.isComplete() ? sent : failed).add(count(message.alerts().size()));
    if (result.isAccepted()) {
      notification.onAccepted();
    } else {
      notification.onFailed(result.text());
    }
  }

  private void onResult(OutboxQueue.Batch batch, DeliveryResult result) {
    if (!result.isComplete() && !isFailing) {
      log.warn("notification delivery failed: {}: {}", destination.address(), result.text());
    } else if (result.isComplete() && isFailing) {
      log.info("notification delivery recovered: {}", destination.address());
    }
    isFailing = !result.isComplete();
    synchronized (this) {
      queue.onResult(batch, result, rates.elapsedNanos());
    }
  }

  /** Waits for the requests that the rate limit and the backoff allow now. Must not be closed. */
  public synchronized void flush() throws InterruptedException {
    notifyAll();
    while (isSending || queue.readyAt() <= rates.elapsedNanos()) {
      wait();
    }
  }

  /** Sends the due groups until a request fails or the close timeout expires. Idempotent. */
  @Override
  public void close() {
    synchronized (this) {
      isClosing = true;
      notifyAll();
    }
    if (!hasEndedWithin(CLOSE_TIMEOUT)) {
      thread.interrupt();
      var _ = hasEndedWithin(ABORT_TIMEOUT);
    }
    channel.close();
    if (waiting > 0) {
      log.warn(
          "shutting down with undelivered notifications: receiver={} pending={}",
          destination.address(),
          waiting);
    }
  }

  private boolean hasEndedWithin(Duration timeout) {
    try {
      return thread.join(timeout);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}

package io.heliograph.alerting.notification;

import io.heliograph.alerting.notification.NotifierConfig.Delivery;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What waits to be told to one receiver, and the virtual thread that tells it, in order. When too
 * much waits, the oldest is dropped and counted. Thread-safe.
 */
final class Outbox<T> implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(Outbox.class);

  /** How long closing waits for a receiver that answers slowly. */
  private static final Duration CLOSE_PATIENCE = Duration.ofSeconds(5);

  private final Receiver receiver;
  private final Delivery delivery;
  private final int batch;
  private final Function<List<T>, byte[]> encoding;
  private final CountDownLatch closing = new CountDownLatch(1);
  private final LongAdder sent = new LongAdder();
  private final LongAdder dropped = new LongAdder();
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();

  /** Guarded by the lock. */
  private final Deque<Waiting<T>> waiting = new ArrayDeque<>();

  private final Thread thread;

  /** Confined to the thread. */
  private boolean isFailing;

  private record Waiting<T>(T item, Errand errand) {}

  private Outbox(
      Receiver receiver, Delivery delivery, int batch, Function<List<T>, byte[]> encoding) {
    this.receiver = receiver;
    this.delivery = delivery;
    this.batch = batch;
    this.encoding = encoding;
    this.thread = Thread.ofVirtual().name("notifier-" + receiver).unstarted(this::run);
  }

  /**
   * Starts the thread.
   *
   * @param batch most items in one request
   * @param encoding the body of a request
   */
  static <T> Outbox<T> start(
      Receiver receiver, Delivery delivery, int batch, Function<List<T>, byte[]> encoding) {
    Outbox<T> outbox = new Outbox<>(receiver, delivery, batch, encoding);
    outbox.thread.start();
    return outbox;
  }

  void add(List<T> items) {
    add(items, Errand.UNCONDITIONAL);
  }

  void add(List<T> items, Errand errand) {
    lock.lock();
    try {
      for (T item : items) {
        if (waiting.size() == delivery.queueLength()) {
          waiting.removeFirst();
          dropped.increment();
        }
        waiting.addLast(new Waiting<>(item, errand));
      }
      changed.signal();
    } finally {
      lock.unlock();
    }
  }

  NotifierStatistics statistics() {
    lock.lock();
    try {
      return new NotifierStatistics(receiver.toString(), sent.sum(), dropped.sum(), waiting.size());
    } finally {
      lock.unlock();
    }
  }

  private void run() {
    try {
      for (List<Waiting<T>> items = next(); !items.isEmpty(); items = next()) {
        tell(items);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** The next items, for which it waits; none when closed and empty. */
  private List<Waiting<T>> next() throws InterruptedException {
    lock.lock();
    try {
      while (waiting.isEmpty() && !isClosing()) {
        changed.await();
      }
      List<Waiting<T>> items = new ArrayList<>();
      while (items.size() < batch && !waiting.isEmpty()) {
        items.add(waiting.removeFirst());
      }
      return items;
    } finally {
      lock.unlock();
    }
  }

  private boolean isClosing() {
    return closing.getCount() == 0;
  }

  private void tell(List<Waiting<T>> items) throws InterruptedException {
    long pause = delivery.firstPause().toMillis();
    for (int attempt = 1; ; attempt++) {
      items.removeIf(each -> !each.errand.isWanted());
      if (items.isEmpty()) {
        return;
      }
      Receiver.Answer answer =
          receiver.post(encoding.apply(items.stream().map(Waiting::item).toList()));
      note(answer);
      if (answer.isTaken()) {
        sent.add(items.size());
        items.forEach(each -> each.errand.onTaken());
        return;
      }
      if (!answer.isWorthRepeating()
          || attempt >= delivery.attempts()
          || closing.await(pause, TimeUnit.MILLISECONDS)) {
        dropped.add(items.size());
        return;
      }
      pause *= 2;
    }
  }

  private void note(Receiver.Answer answer) {
    if (!answer.isTaken() && !isFailing) {
      log.warn("alerts are not taken: {}: {}", receiver, answer.text());
    } else if (answer.isTaken() && isFailing) {
      log.info("alerts are taken again: {}", receiver);
    }
    isFailing = !answer.isTaken();
  }

  /** Tells what waits, each once, for as long as the receiver answers in time. Idempotent. */
  @Override
  public void close() {
    lock.lock();
    try {
      closing.countDown();
      changed.signalAll();
    } finally {
      lock.unlock();
    }
    try {
      if (!thread.join(CLOSE_PATIENCE)) {
        log.warn("alerts left untold: {}: {}", receiver, statistics().waiting());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      receiver.close();
    }
  }
}

package io.heliograph.kafkalog;

import com.google.common.base.Throwables;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Kafka's producer, replaced when it is in a fatal state. An idempotent producer never leaves that
 * state, which a transient failure of authentication or authorization can cause. The old producer
 * is closed before the new one sends, so offsets are still reported in order. Thread-safe.
 */
final class RenewingProducer implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(RenewingProducer.class);

  /** Minimum time between two replacements, because each one connects and authenticates. */
  static final Duration RENEWAL_INTERVAL = Duration.ofSeconds(1);

  /** A producer that still fails this long after its creation, and never wrote, may be stuck. */
  static final Duration FIRST_WRITE_TIMEOUT = Duration.ofSeconds(20);

  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

  private final Supplier<Producer<byte[], byte[]>> factory;
  private final Executor renewals;
  private final LongSupplier nanoTime;

  /** Guards the next three fields, and changes of {@link #current}. */
  private final Object lock = new Object();

  private boolean isRenewing;
  private volatile boolean isClosed;
  private long nextRenewalNanos;
  private volatile Current current;
  private volatile long createdNanos;
  private volatile boolean hasWritten;

  /** The last error that was logged. Confined to the one renewal in progress. */
  private String logged = "";

  /**
   * @param fatal the error that made the producer unusable; null while it is usable
   */
  private record Current(Producer<byte[], byte[]> producer, @Nullable Exception fatal) {}

  /**
   * @param renewals runs the replacement, which blocks, outside the sending thread
   */
  RenewingProducer(
      Supplier<Producer<byte[], byte[]>> factory, Executor renewals, LongSupplier nanoTime) {
    this.factory = factory;
    this.renewals = renewals;
    this.nanoTime = nanoTime;
    this.nextRenewalNanos = nanoTime.getAsLong();
    this.current = new Current(factory.get(), null);
    this.createdNanos = nanoTime.getAsLong();
  }

  static RenewingProducer open(Supplier<Producer<byte[], byte[]>> factory) {
    return new RenewingProducer(
        factory,
        task -> Thread.ofVirtual().name("kafka-producer-renewal").start(task),
        System::nanoTime);
  }

  /** Does not block. Calls {@code callback} exactly once. */
  void send(ProducerRecord<byte[], byte[]> record, Callback callback) {
    Current state = current;
    Exception fatalError = state.fatal();
    Producer<byte[], byte[]> activeProducer = state.producer();
    if (fatalError != null) {
      callback.onCompletion(null, fatalError);
      renew(activeProducer, fatalError);
      return;
    }
    // A producer in a fatal state queues the record, throws, and later fails the record again.
    AtomicBoolean isCompleted = new AtomicBoolean();
    Callback once =
        (written, error) -> {
          if (isCompleted.compareAndSet(false, true)) {
            callback.onCompletion(written, error);
          }
          if (error == null) {
            hasWritten = true;
          } else if (isFatal(error)) {
            renew(activeProducer, error);
          }
        };
    try {
      var _ = activeProducer.send(record, once);
    } catch (InterruptException e) {
      once.onCompletion(null, e);
    } catch (KafkaException | IllegalStateException e) {
      // Errors that concern only one record go to the callback instead.
      once.onCompletion(null, e);
      renew(activeProducer, e);
    }
  }

  /**
   * If authentication fails while a new producer requests its ID, Kafka's client drops that request
   * and never repeats it. All records then expire, and the cause is not always reported.
   */
  private boolean isFatal(Exception error) {
    return error instanceof ProducerFencedException
        || (!hasWritten
            && (error instanceof AuthenticationException
                || nanoTime.getAsLong() - createdNanos > FIRST_WRITE_TIMEOUT.toNanos()));
  }

  private void renew(Producer<byte[], byte[]> failed, Exception error) {
    synchronized (lock) {
      if (isClosed || isRenewing || !current.producer().equals(failed)) {
        return;
      }
      current = new Current(failed, error);
      long nowNanos = nanoTime.getAsLong();
      if (nowNanos - nextRenewalNanos < 0) {
        return;
      }
      nextRenewalNanos = nowNanos + RENEWAL_INTERVAL.toNanos();
      isRenewing = true;
    }
    renewals.execute(() -> replace(failed, error));
  }

  private void replace(Producer<byte[], byte[]> failed, Exception error) {
    try {
      log(error);
      failed.close(Duration.ZERO);
      Producer<byte[], byte[]> replacement = factory.get();
      if (!install(replacement)) {
        replacement.close(Duration.ZERO);
      }
    } catch (KafkaException e) {
      // The next record triggers another attempt.
      synchronized (lock) {
        current = new Current(failed, e);
      }
    } finally {
      synchronized (lock) {
        isRenewing = false;
      }
    }
  }

  private void log(Exception error) {
    String reason = Throwables.getRootCause(error).toString();
    if (!reason.equals(logged)) {
      logged = reason;
      LOG.atWarn()
          .addKeyValue("why", reason)
          .log("replacing the Kafka producer after a fatal error");
    }
  }

  private boolean install(Producer<byte[], byte[]> replacement) {
    synchronized (lock) {
      if (!isClosed) {
        createdNanos = nanoTime.getAsLong();
        hasWritten = false;
        current = new Current(replacement, null);
      }
      return !isClosed;
    }
  }

  long nanoTime() {
    return nanoTime.getAsLong();
  }

  boolean isClosed() {
    return isClosed;
  }

  /** Waits a few seconds for records in flight, then fails them. */
  @Override
  public void close() {
    synchronized (lock) {
      isClosed = true;
    }
    current.producer().close(CLOSE_TIMEOUT);
  }
}

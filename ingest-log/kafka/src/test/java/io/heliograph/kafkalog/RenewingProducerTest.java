package io.heliograph.kafkalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;

final class RenewingProducerTest {

  private final List<FailingProducer> created = new ArrayList<>();
  private final Queue<Runnable> renewals = new ArrayDeque<>();
  private final List<String> results = new ArrayList<>();
  private long nowNanos;
  private boolean isLoginFailing;
  private final RenewingProducer producer =
      new RenewingProducer(this::create, renewals::add, () -> nowNanos);

  /** In the fatal state it queues a record and then throws, as Kafka's producer does. */
  private static final class FailingProducer extends MockProducer<byte[], byte[]> {

    boolean isFatal;

    FailingProducer() {
      super(false, null, new ByteArraySerializer(), new ByteArraySerializer());
    }

    @Override
    public synchronized Future<RecordMetadata> send(
        ProducerRecord<byte[], byte[]> record, Callback callback) {
      Future<RecordMetadata> queued = super.send(record, callback);
      if (isFatal) {
        throw new KafkaException("fatal");
      }
      return queued;
    }
  }

  private Producer<byte[], byte[]> create() {
    if (isLoginFailing) {
      throw new KafkaException("login failed");
    }
    assertThat(created).allMatch(MockProducer::closed);
    created.add(new FailingProducer());
    return created.getLast();
  }

  private void send() {
    producer.send(
        new ProducerRecord<>("log", 0, null, new byte[1]),
        (_, error) -> results.add(error == null ? "written" : String.valueOf(error.getMessage())));
  }

  @Test
  void fatalError_failsEachRecordOnce_andReplacesTheProducerOnce() {
    created.getFirst().isFatal = true;
    send();
    send();
    created.getFirst().errorNext(new KafkaException("aborted"));
    renewals.remove().run();
    send();
    created.getLast().completeNext();

    assertThat(results).containsExactly("fatal", "fatal", "written");
    assertThat(renewals).isEmpty();
  }

  @Test
  void producer_thatNeverWrites_isReplacedAfterTheTimeout() {
    send();
    created.getFirst().errorNext(new TimeoutException("no metadata yet"));
    assertThat(renewals).isEmpty();

    send();
    nowNanos += 2 * RenewingProducer.FIRST_WRITE_TIMEOUT.toNanos();
    created.getFirst().errorNext(new TimeoutException("expired"));
    assertThat(renewals).hasSize(1);
  }

  @Test
  void producer_thatHasWritten_outlastsAnOutage_butIsReplacedWhenFenced() {
    send();
    created.getFirst().completeNext();
    nowNanos += 2 * RenewingProducer.FIRST_WRITE_TIMEOUT.toNanos();
    send();
    created.getFirst().errorNext(new TimeoutException("expired"));
    assertThat(renewals).isEmpty();

    send();
    created.getFirst().errorNext(new ProducerFencedException("fenced"));
    assertThat(renewals).hasSize(1);
  }

  @Test
  void failedReplacement_isRetriedAfterTheInterval() {
    created.getFirst().isFatal = true;
    isLoginFailing = true;
    send();
    renewals.remove().run();
    send();
    assertThat(renewals).isEmpty();

    isLoginFailing = false;
    nowNanos += RenewingProducer.RENEWAL_INTERVAL.toNanos();
    send();
    renewals.remove().run();
    send();
    created.getLast().completeNext();

    assertThat(results).containsExactly("fatal", "login failed", "login failed", "written");
  }

  @Test
  void close_duringAReplacement_leavesNoProducerOpen() {
    created.getFirst().isFatal = true;
    send();
    producer.close();
    renewals.remove().run();
    nowNanos += RenewingProducer.RENEWAL_INTERVAL.toNanos();
    send();

    assertThat(created).hasSize(2).allMatch(MockProducer::closed);
    assertThat(renewals).isEmpty();
  }
}

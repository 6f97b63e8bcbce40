package io.heliograph.kafkalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.log.LogPosition;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.AppendResult.Appended;
import io.heliograph.ingestlog.AppendResult.Reason;
import io.heliograph.ingestlog.AppendResult.Rejected;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Signal;
import io.heliograph.ingestlog.TestFrames;
import io.heliograph.testkit.VirtualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TopicWriterTest {

  private static final OffsetMapping NUMBERING = new OffsetMapping(0, 100, 0);

  private final VirtualClock clock = new VirtualClock(Instant.EPOCH);
  private final Queue<Callback> inFlight = new ArrayDeque<>();
  private final Queue<Exception> immediateErrors = new ArrayDeque<>();
  private final List<AppendResult> results = new ArrayList<>();
  private final Faults faults = new Faults();
  private final TopicWriter writer =
      new TopicWriter(
          new RenewingProducer(ManualProducer::new, Runnable::run, clock::nanoTime), "log", faults);

  private final class ManualProducer extends MockProducer<byte[], byte[]> {
    @Override
    public synchronized Future<RecordMetadata> send(
        ProducerRecord<byte[], byte[]> record, Callback callback) {
      if (immediateErrors.isEmpty()) {
        inFlight.add(callback);
      } else {
        callback.onCompletion(null, immediateErrors.remove());
      }
      return new CompletableFuture<>();
    }
  }

  @BeforeEach
  void startLater() {
    clock.advance(Duration.ofHours(1));
  }

  private void append(long knownEnd) {
    writer.append(TestFrames.frame(0), null, NUMBERING, knownEnd, results::add);
  }

  private void acknowledge(long offset) {
    inFlight
        .remove()
        .onCompletion(new RecordMetadata(new TopicPartition("log", 0), offset, 0, 0, 0, 0), null);
  }

  @Test
  void frame_isAcknowledgedAtItsLogOffset_withItsLatency() {
    append(0);
    clock.advance(Duration.ofMillis(7));
    acknowledge(0);

    assertThat(results).containsExactly(new Appended(new LogPosition(0, 100)));
    assertThat(writer.endOffset()).isOne();
    assertThat(writer.latency().quantileNanos(1)).isEqualTo(7_000_000);
  }

  @Test
  void offset_thatIsAssignedTwice_breaksTheTopic_andNothingMoreIsAcknowledged() {
    for (long offset : List.of(5L, 5L, 9L)) {
      append(0);
      acknowledge(offset);
    }

    assertThat(results)
        .containsExactly(
            new Appended(new LogPosition(0, 105)), TopicWriter.FAILING, TopicWriter.FAILING);
    assertThat(faults.broken()).isEqualTo(Faults.lostRecords(5));
    assertThat(writer.rejection()).contains(TopicWriter.FAILING);
  }

  @Test
  void offset_belowWhatWasAlreadyRead_breaksTheTopic_butAnUnknownOneOnlyRejectsItsFrame() {
    append(8);
    acknowledge(-1);
    assertThat(faults.broken()).isNull();

    append(8);
    acknowledge(7);
    assertThat(faults.broken()).isEqualTo(Faults.lostRecords(7));
    assertThat(results).containsExactly(TopicWriter.FAILING, TopicWriter.FAILING);
  }

  @Test
  void silence_causesBackpressureAfter5Seconds_andIsReportedAfter15() {
    append(0);
    clock.advance(Duration.ofSeconds(5));
    append(0);
    assertThat(writer.rejection()).isEmpty();

    clock.advance(Duration.ofSeconds(10));
    assertThat(writer.rejection()).contains(TopicWriter.FAILING);
    assertThat(writer.writeError()).isEmpty();
    clock.advance(Duration.ofNanos(1));
    assertThat(writer.writeError()).contains("Kafka has acknowledged nothing for 15 s");

    acknowledge(0);
    assertThat(writer.rejection()).isEmpty();
    acknowledge(1);
    clock.advance(Duration.ofHours(1));
    assertThat(writer.rejection()).as("an idle topic is not silent").isEmpty();
  }

  @Test
  void backlog_causesBackpressure_untilItIsAcknowledged() {
    int length = (int) (TopicWriter.BACKLOG_BYTES_MAX / 32);
    IngestFrame frame = new IngestFrame(Signal.LOGS, "t", 0, 1, new byte[length], 0, length);
    for (int i = 0; i < 32; i++) {
      assertThat(writer.rejection()).isEmpty();
      writer.append(frame, new byte[1], NUMBERING, 0, results::add);
    }
    assertThat(writer.rejection().map(Rejected::reason)).contains(Reason.BACKLOG);

    acknowledge(0);
    assertThat(writer.rejection()).isEmpty();
  }

  @Test
  void probe_isNeededAfterAnErrorOrAPause_butNotWhileARecordIsInFlight() {
    Duration idleMax = Duration.ofSeconds(30);
    append(0);
    acknowledge(0);
    clock.advance(idleMax);
    assertThat(writer.needsProbe(idleMax)).isFalse();
    clock.advance(Duration.ofNanos(1));
    assertThat(writer.needsProbe(idleMax)).isTrue();

    immediateErrors.add(new TimeoutException("expired"));
    append(0);
    assertThat(writer.needsProbe(idleMax)).isTrue();
    append(0);
    assertThat(writer.needsProbe(idleMax)).isFalse();
  }

  @Test
  void firstWrite_isRetried_untilTheTimeoutOrAPermanentError() {
    immediateErrors.addAll(
        List.of(new TimeoutException("no metadata"), new TopicAuthorizationException("denied")));
    assertThatThrownBy(() -> writer.awaitWritten(new byte[1], FakeKafka.TIMEOUT))
        .hasRootCauseMessage("denied");

    immediateErrors.addAll(
        List.of(new TimeoutException("no metadata"), new TopicAuthorizationException("denied")));
    assertThatThrownBy(() -> writer.awaitWritten(new byte[1], Duration.ofNanos(-1)))
        .hasRootCauseMessage("no metadata");
  }
}

package io.heliograph.kafkalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.AppendResult.Appended;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.ShardWriter;
import io.heliograph.ingestlog.TestFrames;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ShardTopicsTest extends FakeKafkaTestBase {

  private final Set<Thread> watchers = ConcurrentHashMap.newKeySet();
  private final ShardTopics topics =
      ShardTopics.open(
          kafka.config("own"),
          (name, _) -> {
            watchers.add(Thread.currentThread());
            return name.equals("log") ? Optional.empty() : Optional.of("not in the shard map");
          });

  @AfterEach
  void close() {
    topics.close();
    assertThat(watchers).noneMatch(Thread::isAlive);
  }

  private AppendResult append(String topic) {
    CompletableFuture<AppendResult> result = new CompletableFuture<>();
    topics.writer(topic).append(TestFrames.frame(1), result::complete);
    return result.join();
  }

  @Test
  void eachTopic_hasItsOwnAdmissionAndFailure() throws InterruptedException {
    open().close();
    KafkaIngestLog.open(kafka.config("other"), disk.path("/other"), Progress.NONE).close();

    assertThat(append("log")).isInstanceOf(Appended.class);
    assertThat(append("other")).isEqualTo(TopicWriter.FAILING);
    assertThat(topics.hasAdmissionError("log")).isFalse();
    assertThat(topics.hasAdmissionError("other")).isTrue();
    assertThat(topics.failure("other")).contains("topic other at memory: not in the shard map");
    assertThat(topics.admissionFailure("other")).isEqualTo(topics.failure("other"));
    assertThat(topics.knownOrigin("other")).contains(topics.readOrigin("other"));
  }

  @Test
  void retain_connectsToNewTopics_andDisconnectsFromTheOthers() {
    open().close();

    topics.retain(Set.of("log"));
    FakeKafka.eventually(() -> topic().values().size() == 3);
    ShardWriter writer = topics.writer("log");
    topics.retain(Set.of("log"));
    assertThat(topics.writer("log")).isSameAs(writer);

    topics.retain(Set.of());
    assertThat(watchers).hasSize(1).noneMatch(Thread::isAlive);
  }

  @Test
  void missingTopic_failsEveryOperation() {
    assertThatThrownBy(() -> topics.readOrigin("log")).isInstanceOf(TopicException.class);
    assertThatThrownBy(() -> topics.declareHistoryLost("log", 1))
        .isInstanceOf(TopicException.class);
    assertThatThrownBy(() -> topics.heartbeats("log", Duration.ZERO))
        .isInstanceOf(TopicException.class);
  }

  @Test
  void heartbeats_areThoseThatArriveDuringTheCall() throws InterruptedException {
    open().close();
    Function<FrameKind, byte[]> record =
        kind ->
            RecordLayout.frame(
                numbering(0),
                new IngestFrame(kind, "t", topic().values().size(), 0, new byte[0], 0, 0, null),
                null);
    topic().write(record.apply(FrameKind.HEARTBEAT));
    kafka.beforeNextPoll =
        () -> {
          topic().write(record.apply(FrameKind.TIME));
          topic().write(record.apply(FrameKind.HEARTBEAT));
        };

    assertThat(topics.heartbeats("log", Duration.ofMillis(500)))
        .extracting(IngestFrame::receivedUnixNanos)
        .containsExactly(4L);
  }
}

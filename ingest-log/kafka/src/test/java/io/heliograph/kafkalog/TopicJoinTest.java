package io.heliograph.kafkalog;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.heliograph.base.upgrade.ClusterVersion;
import io.heliograph.ingestlog.FragileConsumer;
import io.heliograph.ingestlog.LogContents;
import io.heliograph.ingestlog.LogEntry.Delivered;
import io.heliograph.ingestlog.LogEntry.Gap;
import io.heliograph.ingestlog.LogEntry.GapReason;
import io.heliograph.ingestlog.LogReader;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which data directories may follow a topic, and at which offsets. */
class TopicJoinTest extends FakeKafkaTestBase {

  /** Appends frames at the Kafka offsets 2 to 4, reads them, and stops. */
  private Progress runServer(Progress before) {
    try (KafkaIngestLog log = open("server", before);
        LogReader reader = log.openReader(0, log.endOffset(0))) {
      for (int id = 0; id < 3; id++) {
        Topics.append(log, id);
        assertThat(reader.poll(FakeKafka.TIMEOUT)).isInstanceOf(Delivered.class);
      }
      return Topics.atEndOf(log);
    }
  }

  @Test
  void localLog_isContinuedAboveItsOffsets_withAGapOnlyForFramesThatWereNotRead() {
    try (KafkaIngestLog log = open("server", new Progress(BASE + 7, BASE + 7))) {
      assertThat(Topics.append(log, 1)).isEqualTo(2 * BASE + 2);
      assertThat(log.startOffset(0)).isEqualTo(2 * BASE);
      assertThat(log.hasAllHistory()).isFalse();

      assertThat(LogContents.read(log, BASE + 7).gaps()).isEmpty();
      assertThat(LogContents.read(log, BASE + 6).gaps())
          .extracting(Gap::fromOffset, Gap::toOffset, Gap::reason)
          .containsExactly(tuple(BASE + 6, 2 * BASE, GapReason.TRUNCATED));
    }
  }

  @Test
  void localLog_joinsOnlyATopicThatContinuesIt() {
    open("first", new Progress(70, 70)).close();

    open("copy", new Progress(70, 70)).close();
    assertThatThrownBy(() -> open("other", new Progress(50, 50)))
        .hasMessageContaining("initialized without this server's data");
    assertThat(Files.exists(disk.path("/other"))).isFalse();
  }

  @Test
  void firstClaim_decidesTheNumbering() {
    kafka.create(config.topic()).write("another program".getBytes(UTF_8));
    topic().write(RecordLayout.claim(numbering(BASE)));
    topic().write(RecordLayout.claim(numbering(2 * BASE)));

    try (KafkaIngestLog log = open()) {
      assertThat(Topics.append(log, 1)).isEqualTo(BASE + 4);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 5})
  void numbering_survivesRetention(int startOffset) {
    Progress progress = runServer(new Progress(9, 9));
    topic().dropBefore(startOffset);

    try (KafkaIngestLog log = open("server", progress)) {
      assertThat(log.startOffset(0)).isEqualTo(BASE + startOffset);
      assertThat(Topics.append(log, 3)).isBetween(BASE + 6, BASE + 7);
    }
  }

  @Test
  void recordsLostWhileTheServerWasDown_preventItsStart_alsoIfTheTopicGrowsAgain() {
    runServer(Progress.NONE);
    topic().electLeader(4);

    assertThatThrownBy(this::open)
        .hasMessageContaining("lost acknowledged records up to offset 4,");
    topic().write(RecordLayout.mark(numbering(0)));
    topic().dropBefore(4);
    assertThatThrownBy(this::open)
        .hasMessageContaining("lost acknowledged records up to offset 4,");
  }

  @Test
  void recordsLostAfterACrash_areFoundByTheStoresOffsets() throws IOException {
    Progress local = new Progress(9, 9);
    open("server", local).close();
    byte[] oldBookmark = Files.readAllBytes(disk.path("/server"));
    Progress progress = runServer(local);
    Files.write(disk.path("/server"), oldBookmark);
    topic().electLeader(5);

    assertThatThrownBy(() -> open("server", progress)).hasMessageContaining("up to offset 5,");
  }

  @Test
  void recreatedTopic_isContinuedWithAGap() {
    Progress progress = runServer(Progress.NONE);
    kafka.create(config.topic());

    try (KafkaIngestLog log = open("server", progress)) {
      assertThat(LogContents.read(log, progress.checkpointedOffset()).gaps())
          .extracting(Gap::toOffset)
          .containsExactly(BASE);
    }
  }

  @Test
  void recreatedTopic_thatReusesTheServersOffsets_isRejected() {
    Progress progress = runServer(Progress.NONE);
    kafka.create(config.topic());
    open("empty", Progress.NONE).close();

    assertThatThrownBy(() -> open("server", progress))
        .hasMessageContaining("initialized without this server's data");
    open("server", Progress.NONE).close();
  }

  @Test
  void topic_ofANewerVersion_isNotJoined() {
    kafka.create(config.topic());
    byte[] newer = RecordLayout.mark(numbering(0));
    newer[4] = ClusterVersion.CURRENT + 1;
    topic().write(newer);

    assertThatThrownBy(this::open).hasMessageContaining("written by a newer Heliograph version");
  }

  @Test
  void progress_spansAllConsumers() {
    assertThat(Progress.of(List.of(new FragileConsumer("a", 3), new FragileConsumer("b", 8))))
        .isEqualTo(new Progress(3, 8));
  }
}

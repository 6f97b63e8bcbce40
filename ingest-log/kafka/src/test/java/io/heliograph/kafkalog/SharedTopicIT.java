package io.heliograph.kafkalog;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.heliograph.base.blocker.Blocker;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.upgrade.ClusterVersion;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.LogContents;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.ingestlog.LogReader;
import io.heliograph.ingestlog.TestFrames;
import io.heliograph.kafkabrokers.LocalBrokers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests several logs on one topic, and topic failures. */
@Timeout(180)
class SharedTopicIT {

  private static LocalBrokers brokers;

  private KafkaLogConfig config;

  @TempDir private Path directory;

  @BeforeAll
  static void startBroker(@TempDir Path data) {
    brokers =
        LocalBrokers.start(
            data,
            1,
            Map.of(
                "create.topic.policy.class.name",
                HostedPolicy.class.getName(),
                "log.retention.bytes",
                "2000000000"));
  }

  @AfterAll
  static void stopBroker() {
    brokers.close();
  }

  @BeforeEach
  void chooseTopic() {
    config = Topics.newTopic(brokers);
  }

  private KafkaIngestLog open(String server, Progress progress) {
    return KafkaIngestLog.open(config, directory.resolve(server), progress);
  }

  @Test
  void frames_ofTwoServers_areReadByBothInOneOrder() throws Exception {
    try (KafkaIngestLog first = open("first", Progress.NONE);
        KafkaIngestLog second = open("second", Progress.NONE)) {
      long last = 0;
      for (int id = 0; id < 40; id++) {
        last = Topics.append(id % 2 == 0 ? first : second, id);
      }

      assertThat(first.acknowledgedOffset(0, Topics.TIMEOUT).orElseThrow()).isGreaterThan(last);
      assertThat(LogContents.read(first, 0).ids())
          .hasSize(40)
          .isEqualTo(LogContents.read(second, 0).ids());
      assertThat(first.incarnation()).isEqualTo(second.incarnation());
    }
  }

  @Test
  void reader_thatPausesForLongerThanItsInbox_missesNothing() {
    int frames = (int) (TopicTail.INBOX_BYTES >> 20) + 8;
    try (KafkaIngestLog log = open("server", Progress.NONE);
        LogReader reader = log.openReader(0, log.endOffset(0))) {
      List<Long> appended = LongStream.range(0, frames).map(i -> 2 * i).boxed().toList();
      appended.forEach(id -> log.append(TestFrames.frame(id, 1 << 20)).join());

      List<Long> read = new ArrayList<>();
      while (reader.nextOffset() < log.endOffset(0)) {
        if (reader.poll(Topics.TIMEOUT) instanceof LogEntry.Delivered entry) {
          read.add(TestFrames.idOf(entry.frame()));
        }
      }

      assertThat(read).isEqualTo(appended);
    }
  }

  @Test
  void data_ofALocalLog_continuesAboveItsOffsets_withoutAGap() {
    Progress local = new Progress(5_000, 5_000);
    try (KafkaIngestLog log = open("old", local);
        KafkaIngestLog other = open("empty", Progress.NONE)) {
      long offset = Topics.append(other, 1);
      Topics.append(log, 2);

      assertThat(offset).isGreaterThan(5_000);
      assertThat(LogContents.read(log, 5_000).ids()).hasSize(2).containsEntry(offset, 1L);
      assertThat(LogContents.read(log, 5_000).gaps()).isEmpty();
      assertThat(LogContents.read(log, 4_999).gaps()).hasSize(1);
      assertThat(other.hasAllHistory()).isFalse();
    }
  }

  @Test
  void data_ofALocalLog_isRejectedByATopicThatBeganWithoutIt() {
    open("first", new Progress(70, 70)).close();

    assertThatThrownBy(() -> open("second", new Progress(50, 50)))
        .isInstanceOf(TopicException.class)
        .hasMessageContaining("initialized without this server's data");
    assertThat(directory.resolve("second")).doesNotExist();
  }

  @Test
  void frames_pastRetention_areAGap_andTheNumberingStays() throws Exception {
    long first;
    long kept;
    try (KafkaIngestLog log = open("server", new Progress(9, 9))) {
      first = Topics.append(log, 0);
      Topics.append(log, 1);
      kept = Topics.append(log, 2);
      Topics.dropBefore(config, kept - OffsetMapping.baseAbove(9));
    }

    try (KafkaIngestLog log = open("new", Progress.NONE)) {
      LogContents contents = LogContents.read(log, first);

      assertThat(log.startOffset(0)).isEqualTo(kept);
      assertThat(contents.ids()).containsExactly(Map.entry(kept, 2L));
      assertThat(contents.gaps())
          .singleElement()
          .satisfies(gap -> {
            assertThat(gap.fromOffset()).isEqualTo(first);
            assertThat(gap.toOffset()).isEqualTo(kept);
            assertThat(gap.detail()).contains("retention", config.topic());
          });
    }
  }

  @Test
  void topic_recreated_isReported_andConsumedWithAGapAfterARestart() throws Exception {
    Progress progress;
    UUID incarnation;
    try (KafkaIngestLog log = open("server", Progress.NONE);
        LogReader reader = log.openReader(0, log.endOffset(0));
        Admin admin = KafkaClients.admin(config);
        Topic topic = new Topic(config)) {
      LongStream.range(0, 10).forEach(id -> Topics.append(log, id));
      progress = Topics.atEndOf(log);
      incarnation = log.incarnation();
      admin.deleteTopics(List.of(config.topic())).all().get();
      await()
          .atMost(Topics.TIMEOUT)
          .ignoreExceptions()
          .until(() -> !topic.ensure().equals(log.incarnation()));

      assertThat(log.append(TestFrames.frame(10)).join()).isInstanceOf(AppendResult.Rejected.class);
      await()
          .atMost(Topics.TIMEOUT)
          .untilAsserted(() ->
              assertThat(log.failure().map(Blocker::message).orElse("")).contains("recreated"));
      assertThatThrownBy(() -> reader.poll(Duration.ZERO))
          .isInstanceOf(StorageUnavailableException.class);
    }

    try (KafkaIngestLog log = open("server", progress)) {
      Topics.append(log, 11);
      LogContents contents = LogContents.read(log, progress.checkpointedOffset());

      assertThat(log.incarnation()).isNotEqualTo(incarnation);
      assertThat(contents.gaps()).hasSize(1);
      assertThat(contents.ids().values()).containsExactly(11L);
    }
  }

  @Test
  void record_ofAnotherProgram_isSkipped_andOneOfANewerVersionIsNot() throws Exception {
    try (KafkaIngestLog log = open("server", Progress.NONE)) {
      Topics.write(config, "hello".getBytes(UTF_8));
      Topics.append(log, 1);
      assertThat(LogContents.read(log, 0).ids().values()).containsExactly(1L);

      byte[] newer = RecordLayout.mark(new OffsetMapping(0, 0, 0));
      newer[4] = ClusterVersion.CURRENT + 1;
      Topics.write(config, newer);
      Topics.append(log, 2);

      assertThatThrownBy(() -> LogContents.read(log, 0))
          .isInstanceOf(StorageUnavailableException.class)
          .rootCause()
          .hasMessageContaining("a newer Heliograph version");
    }
  }

  private void chooseTopicThatRejects(String... settings) {
    config =
        new KafkaLogConfig(
            config.brokers(),
            config.topic() + "-" + String.join("-", settings),
            config.replicas(),
            config.retention(),
            config.isCompressed(),
            config.clientProperties(),
            config.startTimeout(),
            ClientFactory.KAFKA);
  }

  @Test
  void topic_isCreatedWithoutTheSettingsThatAreRejected_andWithAllOthers() throws Exception {
    // These are the ones that MSK Serverless does not allow.
    chooseTopicThatRejects("segment.ms", "unclean.leader.election.enable", "min.insync.replicas");
    try (KafkaIngestLog log = open("server", Progress.NONE);
        Topic topic = new Topic(config)) {
      Topics.append(log, 1);

      assertThat(topic.settings().reported())
          .containsEntry("retention.bytes", "-1")
          .containsEntry("retention.ms", "86400000");
    }
  }

  @Test
  void topic_whoseSizeMustBeLimited_keepsTheOtherSettings_andHasAWarning() throws Exception {
    chooseTopicThatRejects("retention.bytes");
    try (Topic topic = new Topic(config)) {
      var _ = topic.ensure();

      assertThat(topic.settings().reported()).containsEntry("segment.ms", "3600000");
      assertThat(topic.settings().warnings())
          .singleElement()
          .asString()
          .startsWith("retention.bytes: 2000000000");
    }
  }

  @Test
  void topic_whoseRequiredSettingIsRejected_isNotCreated() throws Exception {
    chooseTopicThatRejects("segment.ms", "max.message.bytes");

    assertThatThrownBy(() -> open("server", Progress.NONE))
        .isInstanceOf(TopicException.class)
        .hasMessageEndingWith("cannot be created: setting max.message.bytes is not allowed");
    try (Admin admin = KafkaClients.admin(config)) {
      assertThat(admin.listTopics().names().get()).doesNotContain(config.topic());
    }
  }

  @Test
  void topic_thatWouldLoseOrRejectFrames_isRejectedByItsSetting() throws Exception {
    Map<String, String> wrong =
        Map.of(
            "cleanup.policy", "compact",
            "unclean.leader.election.enable", "true",
            "retention.bytes", "1000000",
            "max.message.bytes", "1000000");
    try (Admin admin = KafkaClients.admin(config)) {
      for (Map.Entry<String, String> setting : wrong.entrySet()) {
        KafkaLogConfig other = Topics.newTopic(brokers);
        Map<String, String> settings = new HashMap<>(Map.of("max.message.bytes", "8000000"));
        settings.put(setting.getKey(), setting.getValue());
        NewTopic topic = new NewTopic(other.topic(), 1, (short) 1).configs(settings);
        admin.createTopics(List.of(topic)).all().get();

        assertThatThrownBy(() -> KafkaIngestLog.open(other, directory.resolve("x"), Progress.NONE))
            .hasMessageContaining(setting.getKey() + ": " + setting.getValue() + " (expected: ");
      }
      admin.createTopics(List.of(new NewTopic(config.topic(), 2, (short) 1))).all().get();
    }
    assertThatThrownBy(() -> open("x", Progress.NONE))
        .hasMessageContaining("partitions: 2 (expected: 1)");
  }
}

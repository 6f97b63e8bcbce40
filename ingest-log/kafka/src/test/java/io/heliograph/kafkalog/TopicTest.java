package io.heliograph.kafkalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.junit.jupiter.api.Test;

/** Creating and inspecting a topic before a server joins it. */
class TopicTest extends FakeKafkaTestBase {

  private void probe() throws InterruptedException {
    TopicProbe.open(config).close();
  }

  @Test
  void probe_createsTheTopic_butDoesNotInitializeIt() throws InterruptedException {
    try (TopicProbe probe = TopicProbe.open(config)) {
      assertThat(probe.name()).isEqualTo("log");
      assertThat(probe.isInitialized()).isFalse();
      assertThat(topic().settings)
          .hasSize(7)
          .containsEntry("min.insync.replicas", "2")
          .containsEntry("unclean.leader.election.enable", "false")
          .containsEntry("retention.ms", "86400000");

      try (KafkaIngestLog log = open()) {
        assertThat(probe.id()).isEqualTo(log.incarnation());
        assertThat(probe.isInitialized()).isTrue();
        probe.awaitInitialized("returns at once");
      }
    }
  }

  @Test
  void settings_thatTheServiceRejects_areOmitted_andNoOthers() throws InterruptedException {
    kafka.creationError =
        settings ->
            settings.containsKey("segment.ms") || settings.containsKey("retention.bytes")
                ? Optional.of(new PolicyViolationException("not allowed"))
                : Optional.empty();

    probe();

    assertThat(topic().settings).hasSize(5).doesNotContainKeys("segment.ms", "retention.bytes");
  }

  @Test
  void creation_failsIfAllSettingsAreRejected_andIsNotRepeatedIfItIsDenied() {
    kafka.creationError = _ -> Optional.of(new InvalidConfigurationException("not allowed"));
    assertThatThrownBy(this::probe)
        .hasMessage("topic log at memory: cannot be created: not allowed");

    kafka.creationError =
        settings ->
            settings.size() == 7
                ? Optional.of(new TopicAuthorizationException("denied"))
                : Optional.empty();
    assertThatThrownBy(this::probe).hasMessageContaining("cannot be created: denied");
  }

  @Test
  void topic_thatAnotherServerCreatesFirst_isUsedOnceTheBrokerKnowsIt()
      throws InterruptedException {
    kafka.creationError =
        _ -> {
          kafka.create("log").unknownResponses.set(1);
          return Optional.of(new TopicExistsException("exists"));
        };

    try (TopicProbe probe = TopicProbe.open(config)) {
      assertThat(probe.id().getLeastSignificantBits())
          .isEqualTo(topic().id.getLeastSignificantBits());
    }
  }

  @Test
  void topic_thatWouldLoseFrames_isNeitherProbedNorJoined() {
    kafka.create("log").settings.put("cleanup.policy", "compact");
    assertThatThrownBy(this::probe)
        .hasMessageEndingWith("cleanup.policy: compact (expected: delete)");
    assertThatThrownBy(this::open)
        .hasMessageEndingWith("cleanup.policy: compact (expected: delete)");

    topic().partitions = 2;
    assertThatThrownBy(this::open).hasMessageEndingWith("partitions: 2 (expected: 1)");
  }
}

package io.heliograph.kafkalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KafkaLogConfigTest {

  private static KafkaLogConfig config(
      List<String> brokers, String topic, int replicas, String property) {
    return new KafkaLogConfig(
        brokers,
        topic,
        replicas,
        Duration.ofDays(1),
        true,
        Map.of(property, "secret"),
        Duration.ZERO,
        ClientFactory.KAFKA);
  }

  @Test
  void settings_thatKafkaWouldReject_areRejectedByName() {
    List<String> brokers = List.of("b");

    assertThatThrownBy(() -> config(List.of(), "log", 1, "p")).hasMessageContaining("no brokers");
    assertThatThrownBy(() -> config(brokers, "a/b", 1, "p")).hasMessageContaining("topic: 'a/b'");
    assertThatThrownBy(() -> config(brokers, "log", 0, "p")).hasMessageContaining("replicas: 0");
    assertThatThrownBy(() -> config(brokers, "log", 32_768, "p"))
        .hasMessageContaining("replicas: 32768");
    assertThat(config(brokers, "log", 1, "p").minInSyncReplicas()).isOne();
    assertThat(config(brokers, "log", 32_767, "p").minInSyncReplicas()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"acks", "auto.offset.reset", "group.id"})
  void property_thatTheGuaranteesDependOn_isRejected(String name) {
    assertThatThrownBy(() -> config(List.of("b"), "log", 1, name))
        .hasMessageContaining(name + " is managed by the server");
  }

  @Test
  void operatorsProperties_overrideTheDefaults_andAreNeverPrinted() {
    KafkaLogConfig config = config(List.of("b"), "log", 1, "client.id");

    assertThat(KafkaClients.adminProperties(config)).containsEntry("client.id", "secret");
    assertThat(config).hasToString("topic log at b");
  }
}

package io.heliograph.kafkalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TopicSettingsTest {

  private static final KafkaLogConfig CONFIG =
      new KafkaLogConfig(
          List.of("kafka:9092"),
          "log",
          3,
          Duration.ofDays(1),
          true,
          Map.of(),
          Duration.ZERO,
          ClientFactory.KAFKA);

  private static TopicSettings with(String name, String value) {
    Map<String, String> reported = new HashMap<>(TopicSettings.candidates(CONFIG).getFirst());
    reported.put(name, value);
    return new TopicSettings(CONFIG, reported);
  }

  @Test
  void retention_thatIsLimited_isAWarning() {
    TopicSettings bySize = with("retention.bytes", "268435456000");
    bySize.check();

    assertThat(bySize.warnings()).singleElement().asString().startsWith("retention.bytes: 2684");
    assertThat(with("retention.ms", "3600000").warnings())
        .singleElement()
        .asString()
        .startsWith("retention.ms: 3600000 (expected: at least 86400000)");
    assertThat(with("retention.ms", "-1").warnings()).isEmpty();
  }

  @Test
  void settings_thatAreNotReported_pass_withAWarningAboutTheSize() {
    TopicSettings none = new TopicSettings(CONFIG, Map.of());
    none.check();

    assertThat(none.warnings()).singleElement().asString().startsWith("max.message.bytes");
  }

  @Test
  void default_ofAnOmittedSetting_isStillChecked() {
    assertThatThrownBy(with("min.insync.replicas", "1")::check)
        .hasMessageContaining("min.insync.replicas: 1 (expected: at least 2)");
  }

  @ParameterizedTest
  @CsvSource({
    "cleanup.policy, compact",
    "unclean.leader.election.enable, true",
    "max.message.bytes, 1000000",
    "retention.bytes, 1073741823",
    "retention.bytes, 0"
  })
  void setting_thatWouldLoseOrRejectFrames_isRejected(String name, String value) {
    assertThatThrownBy(with(name, value)::check)
        .hasMessageContaining(name + ": " + value + " (expected: ");
  }

  @Test
  void sizeLimit_ofOneGibibyte_isAccepted() {
    assertThatCode(with("retention.bytes", "1073741824")::check).doesNotThrowAnyException();
  }
}

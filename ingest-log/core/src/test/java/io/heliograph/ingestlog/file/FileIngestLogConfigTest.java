package io.heliograph.ingestlog.file;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileIngestLogConfigTest {

  private static FileIngestLogConfig config(
      long segment,
      long budget,
      long reserve,
      int group,
      int payload,
      long retryAfter,
      long retryInterval) {
    return new FileIngestLogConfig(
        segment,
        budget,
        reserve,
        group,
        PayloadCompression.NONE,
        Duration.ofSeconds(retryAfter),
        Duration.ofSeconds(retryInterval),
        payload);
  }

  @Test
  void settings_atTheirLimits_areAccepted() {
    assertThatCode(
            () -> {
              config(8_192, 32_768, 0, 1, 65_536, 1, 1);
              config(1 << 30, 4L << 30, 0, 80 << 20, 80 << 20, 1, 1);
            })
        .doesNotThrowAnyException();
  }

  @ParameterizedTest
  @CsvSource({
    "8191, 32768, 0, 1, 65536, 1, 1, segment size",
    "1073741825, 9000000000, 0, 1, 65536, 1, 1, segment size",
    "8192, 32767, 0, 1, 65536, 1, 1, at least 4 segments",
    "8192, 32768, -1, 1, 65536, 1, 1, reserve",
    "8192, 32768, 0, 0, 65536, 1, 1, group commit",
    "8192, 32768, 0, 83886081, 65536, 1, 1, group commit",
    "8192, 32768, 0, 1, 65535, 1, 1, payload size",
    "8192, 32768, 0, 1, 83886081, 1, 1, payload size",
    "8192, 32768, 0, 1, 65536, 0, 1, retry",
    "8192, 32768, 0, 1, 65536, 1, 0, retry"
  })
  void setting_beyondItsLimit_isRejectedByName(
      long segment,
      long budget,
      long reserve,
      int group,
      int payload,
      long retryAfter,
      long retryInterval,
      String name) {
    assertThatIllegalArgumentException()
        .isThrownBy(
            () -> config(segment, budget, reserve, group, payload, retryAfter, retryInterval))
        .withMessageContaining(name);
  }
}

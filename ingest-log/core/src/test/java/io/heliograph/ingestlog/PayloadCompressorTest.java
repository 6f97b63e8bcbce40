package io.heliograph.ingestlog;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.luben.zstd.Zstd;
import io.heliograph.testkit.Seeds;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PayloadCompressorTest {

  private final PayloadCompressor compressor = new PayloadCompressor();

  @AfterEach
  void close() {
    compressor.close();
  }

  /** Whether a payload of random bytes, followed by zeros, is compressed. */
  private boolean isCompressed(Signal signal, int length, int randomBytes) {
    byte[] payload = new byte[randomBytes];
    new SplittableRandom(1).nextBytes(payload);
    payload = Arrays.copyOf(payload, length);
    byte[] compressed = compressor.compress(new IngestFrame(signal, "t", 0, 1, payload, 0, length));
    assertThat(compressed == null || Arrays.equals(Zstd.decompress(compressed, length), payload))
        .isTrue();
    return compressed != null;
  }

  @Test
  void smallPayloadsAndMetrics_areNotCompressed() {
    assertThat(isCompressed(Signal.LOGS, 4_096, 0)).isTrue();
    assertThat(isCompressed(Signal.LOGS, 4_095, 0)).isFalse();
    assertThat(isCompressed(Signal.METRICS, 4_096, 0)).isFalse();
  }

  @Test
  void metrics_areCompressedIfTheyCameFromRemoteWrite() {
    assertThat(compressor.compress(TestFrames.metricWithMetadata("prometheus.series"))).isNotNull();
    assertThat(compressor.compress(TestFrames.metricWithMetadata("other"))).isNull();
  }

  @Test
  void remoteWrite_withCorruptBytes_isStoredUnchanged() {
    SplittableRandom random = Seeds.random("PayloadCompressorTest");
    for (int i = 0; i < 500; i++) {
      IngestFrame frame = TestFrames.metricWithMetadata("prometheus.series");
      byte[] payload = frame.payload();
      payload[Math.floorMod(random.nextInt(-24, 16), payload.length)] = (byte) random.nextInt();
      byte[] stored = compressor.compress(frame);
      assertThat(stored == null ? payload : Zstd.decompress(stored, payload.length))
          .isEqualTo(payload);
    }
  }

  /** The larger payload exceeds the buffer that is kept. */
  @ParameterizedTest
  @ValueSource(ints = {50_000, 4_200_000})
  void payload_isCompressedIfThatSavesAnEighth(int length) {
    assertThat(isCompressed(Signal.TRACES, length, length / 100 * 80)).isTrue();
    assertThat(isCompressed(Signal.TRACES, length, length / 100 * 90)).isFalse();
  }
}

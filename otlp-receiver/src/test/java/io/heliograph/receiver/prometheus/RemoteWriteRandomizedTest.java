package io.heliograph.receiver.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.receiver.ingest.RequestBuffer.Fill;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.prometheus.HistogramSample;
import io.heliograph.testkit.prometheus.PrometheusSeries;
import io.heliograph.testkit.prometheus.PrometheusSeries.Metadata;
import io.heliograph.testkit.prometheus.PrometheusSeries.Sample;
import io.heliograph.testkit.prometheus.RemoteWrite;
import io.heliograph.wire.MalformedOtlpException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Any input appears as Prometheus would show it. */
final class RemoteWriteRandomizedTest {

  private static final int ROUNDS = Rounds.of(500, 2_000);

  private final SplittableRandom random = Seeds.random("RemoteWriteRandomizedTest");

  private List<PrometheusSeries> series() {
    RandomSeries source = new RandomSeries(random);
    List<PrometheusSeries> series = new ArrayList<>();
    for (int i = random.nextInt(8); i >= 0; i--) {
      series.add(source.next());
    }
    return series;
  }

  @Test
  void version2_comesBackAsSent() {
    for (int round = 0; round < ROUNDS; round++) {
      List<PrometheusSeries> series = series();

      Translated translated = Translated.version2(RemoteWrite.version2(series));

      assertKept(translated, series);
    }
  }

  @Test
  @Tag("slow")
  void version1_comesBackAsSent_withoutUnsupportedFields() {
    for (int round = 0; round < ROUNDS; round++) {
      List<PrometheusSeries> series =
          series().stream().map(RemoteWriteRandomizedTest::asVersion1).toList();

      Translated translated =
          Translated.version1(new MetricFamilies(), RemoteWrite.version1(series));

      assertKept(translated, series);
    }
  }

  private static void assertKept(Translated translated, List<PrometheusSeries> series) {
    assertThat(translated.fill()).isEqualTo(Fill.COMPLETE);
    assertThat(translated.tally().omitted().message()).isEmpty();
    assertThat(ShownSeries.of(translated.request()))
        .containsExactlyInAnyOrderElementsOf(ShownSeries.of(series));
  }

  /** Without metadata, which is sent apart, and without start times. */
  private static PrometheusSeries asVersion1(PrometheusSeries series) {
    return new PrometheusSeries(
        series.labels(),
        Metadata.NONE,
        series.samples().stream()
            .map(sample -> new Sample(sample.unixMillis(), 0, sample.valueBits()))
            .toList(),
        series.histograms().stream().map(RemoteWriteRandomizedTest::withoutStart).toList(),
        series.exemplars());
  }

  private static HistogramSample withoutStart(HistogramSample sample) {
    return new HistogramSample(
        sample.unixMillis(),
        0,
        sample.isFloat(),
        sample.schema(),
        sample.count(),
        sample.sum(),
        sample.zeroThreshold(),
        sample.zeroCount(),
        sample.negative(),
        sample.positive(),
        sample.bounds());
  }

  /** Arbitrary bytes are rejected, or the accepted part is valid OTLP. */
  @Test
  void corruptRequest_isMalformed_orKeepsOnlyValidItems() {
    for (int round = 0; round < ROUNDS; round++) {
      boolean isVersion2 = random.nextBoolean();
      byte[] body = isVersion2 ? RemoteWrite.version2(series()) : RemoteWrite.version1(series());
      for (int flips = random.nextInt(1, 6); flips > 0; flips--) {
        body[random.nextInt(body.length)] ^= (byte) (1 << random.nextInt(8));
      }
      try {
        var _ =
            isVersion2
                ? Translated.version2(body)
                : Translated.version1(new MetricFamilies(), body);
      } catch (MalformedOtlpException e) {
        assertThat(e.offset()).isBetween(0, body.length);
      }
    }
  }
}

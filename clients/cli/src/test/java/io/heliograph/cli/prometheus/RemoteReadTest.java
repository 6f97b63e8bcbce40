package io.heliograph.cli.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.cli.transfer.TransferException;
import io.heliograph.promql.series.Labels;
import io.heliograph.wire.WireWriter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The responses of Prometheus 2.42 for native histograms. */
class RemoteReadTest {

  private static final Labels WAIT = Labels.of(Map.of("__name__", "wait"));

  private final Map<String, Long> histogramMillis = new HashMap<>();

  @Test
  void encodingError_inAStream_isNotRetried() {
    byte[] error =
        "iterate chunk while re-encoding: detected unexpected counter reset in histogram\n"
            .getBytes(UTF_8);

    assertThatThrownBy(() -> RemoteRead.sizes(new ByteArrayInputStream(error), histogramMillis))
        .isInstanceOf(TransferException.class)
        .hasMessageContaining("upgrade Prometheus");
  }

  @Test
  void seriesWithoutSamples_fails_onlyIfItsChunkHasAHistogramInThePeriod() throws IOException {
    WireWriter chunks = new WireWriter();
    Prompb.write(WAIT, chunks.begin(Prompb.SERIES));
    chunks.begin(Prompb.CHUNKED_SERIES_CHUNKS).varint(0x08, 150).varint(0x18, 2).end().end();
    var _ =
        RemoteRead.sizes(
            new ByteArrayInputStream(FakePrometheus.frame(chunks.toByteArray())), histogramMillis);
    List<SourceSeries> empty = List.of(new SourceSeries(WAIT, List.of()));

    assertThatThrownBy(
            () -> RemoteRead.requireHistograms(empty, new Period(100, 200), histogramMillis))
        .hasMessageContaining("omits the native histograms of wait");
    assertThatCode(() -> RemoteRead.requireHistograms(empty, new Period(0, 150), histogramMillis))
        .doesNotThrowAnyException();
  }
}

package io.heliograph.cli.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.promql.series.Labels;
import io.heliograph.snappy.Snappy;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.prometheus.PrometheusSeries;
import io.heliograph.testkit.prometheus.ProtobufMessage;
import io.heliograph.testkit.prometheus.RemoteWrite;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Any response of a source is either read or rejected with an IOException. */
final class PrometheusResponseRandomizedTest {

  private interface Reading {
    void run() throws IOException;
  }

  private static Stream<byte[]> responses() {
    PrometheusSeries up =
        PrometheusSeries.of(Map.of("__name__", "up"), new PrometheusSeries.Sample(1, 0, 2));
    Stream<String> data =
        Stream.of(
            "{\"up\":[{\"type\":\"gauge\",\"help\":\"Up.\",\"unit\":\"\"}]}",
            "[{\"seriesLabels\":{\"a\":\"b\"},\"exemplars\":[{\"labels\":{},\"value\":\"-Inf\",\"timestamp\":1.5}]}]",
            "{\"yaml\":\"global:\\n  external_labels:\\n    a: b\\n\"}");
    return Stream.concat(
        data.map(one -> ("{\"status\":\"success\",\"data\":" + one + "}").getBytes(UTF_8)),
        Stream.of(
            new ProtobufMessage().bytes(1, RemoteWrite.version1(List.of(up))).toByteArray(),
            FakePrometheus.chunked(Labels.of("__name__", "up"), 120)));
  }

  @Test
  void readers_mutatedResponses_failOnlyWithIoException() {
    SplittableRandom random = Seeds.random("readers_mutatedResponses_failOnlyWithIoException");
    List<byte[]> responses = responses().toList();
    for (int round = Rounds.of(5_000, 500_000); round > 0; round--) {
      byte[] input = responses.get(random.nextInt(responses.size())).clone();
      for (int changes = random.nextInt(1, 4); changes > 0; changes--) {
        // Bytes from the same response often keep its syntax valid.
        input[random.nextInt(input.length)] =
            random.nextBoolean() ? (byte) random.nextInt() : input[random.nextInt(input.length)];
      }
      read(random.nextInt(8) == 0 ? Arrays.copyOf(input, random.nextInt(input.length)) : input);
    }
  }

  private static void read(byte[] input) {
    attempt(() -> requireWritable(RemoteRead.series(Snappy.encode(input, input.length))));
    attempt(() -> RemoteRead.sizes(new ByteArrayInputStream(input), new HashMap<>()));
    attempt(() ->
        assertThat(
                RemoteRead.sizes(
                        new ByteArrayInputStream(FakePrometheus.frame(input)), new HashMap<>())
                    .values())
            .allMatch(size -> size >= 0));
    attempt(() -> requireWritable(PrometheusJson.exemplars(input)));
    attempt(() -> PrometheusJson.metadata(input));
    attempt(() -> PrometheusJson.configuration(input));
  }

  private static void requireWritable(List<SourceSeries> all) {
    assertThat(WriteRequests.of(all, Map.of()).stream().mapToLong(one -> one.items()).sum())
        .isEqualTo(all.stream().mapToLong(series -> series.items().size()).sum());
  }

  private static void attempt(Reading reading) {
    try {
      reading.run();
    } catch (IOException rejected) {
      // Rejecting the input is correct.
    }
  }
}

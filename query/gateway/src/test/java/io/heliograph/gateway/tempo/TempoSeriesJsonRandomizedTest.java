package io.heliograph.gateway.tempo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.gateway.tempo.tempopb.Exemplar;
import io.heliograph.gateway.tempo.tempopb.InstantSeries;
import io.heliograph.gateway.tempo.tempopb.PartialStatus;
import io.heliograph.gateway.tempo.tempopb.QueryInstantResponse;
import io.heliograph.gateway.tempo.tempopb.QueryRangeResponse;
import io.heliograph.gateway.tempo.tempopb.Sample;
import io.heliograph.gateway.tempo.tempopb.SearchMetrics;
import io.heliograph.gateway.tempo.tempopb.TimeSeries;
import io.heliograph.testkit.Seeds;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.ArrayValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the JSON of series with that of protobuf's own printer. */
class TempoSeriesJsonRandomizedTest {

  private final SplittableRandom random = Seeds.random("TempoSeriesJsonRandomizedTest");

  @Test
  void range_matchesProtobufPrinter() {
    for (int i = 0; i < 200; i++) {
      QueryRangeResponse.Builder builder =
          QueryRangeResponse.newBuilder()
              .addAllSeries(list(this::series))
              .setStatus(status())
              .setMessage(text());
      QueryRangeResponse response =
          (random.nextBoolean() ? builder.setMetrics(metrics()) : builder).build();

      assertThat(new String(TempoSeriesJson.write(response), UTF_8))
          .isEqualTo(TempoJson.write(response));
    }
  }

  @Test
  void instant_matchesProtobufPrinter() {
    for (int i = 0; i < 200; i++) {
      QueryInstantResponse response =
          QueryInstantResponse.newBuilder()
              .addAllSeries(
                  list(() ->
                      InstantSeries.newBuilder()
                          .addAllLabels(list(this::label))
                          .setValue(number())
                          .build()))
              .setMetrics(metrics())
              .setStatus(status())
              .setMessage(text())
              .build();

      assertThat(new String(TempoSeriesJson.write(response), UTF_8))
          .isEqualTo(TempoJson.write(response));
    }
  }

  private TimeSeries series() {
    return TimeSeries.newBuilder()
        .addAllLabels(list(this::label))
        .addAllSamples(
            list(() -> Sample.newBuilder().setValue(number()).setTimestampMs(time()).build()))
        .addAllExemplars(
            list(() ->
                Exemplar.newBuilder()
                    .addAllLabels(list(this::label))
                    .setValue(number())
                    .setTimestampMs(time())
                    .build()))
        .build();
  }

  private KeyValue label() {
    AnyValue.Builder value = AnyValue.newBuilder();
    switch (random.nextInt(6)) {
      case 0 -> value.setIntValue(random.nextLong());
      case 1 -> value.setDoubleValue(number());
      case 2 -> value.setBoolValue(random.nextBoolean());
      case 3 -> value.setArrayValue(ArrayValue.newBuilder().addValues(label().getValue()));
      default -> value.setStringValue(text());
    }
    return KeyValue.newBuilder().setKey(text()).setValue(value).build();
  }

  private SearchMetrics metrics() {
    return SearchMetrics.newBuilder().setInspectedBytes(random.nextInt(3)).build();
  }

  private PartialStatus status() {
    return one(List.of(PartialStatus.COMPLETE, PartialStatus.PARTIAL));
  }

  private String text() {
    return one(List.of("", "a", "é\n\"\\", "span.app"));
  }

  private double number() {
    return one(
        List.of(
            0.0, -0.0, 2.0, 1e-9, 1e22, Double.NaN, Double.NEGATIVE_INFINITY, random.nextDouble()));
  }

  private long time() {
    return one(List.of(0L, random.nextLong(1L << 42)));
  }

  private <T> T one(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private <T> List<T> list(Supplier<T> item) {
    return Stream.generate(item).limit(random.nextInt(3)).toList();
  }
}

package io.heliograph.receiver.prometheus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.ByteString;
import io.heliograph.receiver.ingest.RequestBuffer.Fill;
import io.heliograph.testkit.prometheus.PrometheusSeries;
import io.heliograph.testkit.prometheus.PrometheusSeries.Exemplar;
import io.heliograph.testkit.prometheus.PrometheusSeries.Metadata;
import io.heliograph.testkit.prometheus.PrometheusSeries.Sample;
import io.heliograph.testkit.prometheus.RemoteWrite;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Translation of series, samples and exemplars to OTLP. */
final class SeriesTranslationTest {

  private static final long TIME = 1_700_000_000_123L;
  private static final int COUNTER = 1;
  private static final int HISTOGRAM = 3;

  @Test
  void counter_isAMonotonicSum_underItsOwnName() {
    Translated translated =
        Translated.version2(
            PrometheusSeries.of(
                    Map.of("__name__", "http_requests_total", "code", "200"),
                    new Sample(TIME, TIME - 60_000, bits(17)))
                .described(COUNTER, "Requests answered.", "requests"));

    Metric metric = translated.onlyMetric();
    assertThat(metric.getName()).isEqualTo("http_requests_total");
    assertThat(metric.getDescription()).isEqualTo("Requests answered.");
    assertThat(metric.getUnit()).isEqualTo("requests");
    assertThat(metric.getSum().getIsMonotonic()).isTrue();
    assertThat(metric.getSum().getAggregationTemporality())
        .isEqualTo(AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE);
    assertThat(texts(metric.getMetadataList()))
        .containsExactlyInAnyOrderEntriesOf(
            Map.of("prometheus.type", "counter", "prometheus.series", "samples"));
    NumberDataPoint point = metric.getSum().getDataPoints(0);
    assertThat(point.getAsDouble()).isEqualTo(17);
    assertThat(point.getTimeUnixNano()).isEqualTo(TIME * 1_000_000);
    assertThat(point.getStartTimeUnixNano()).isEqualTo((TIME - 60_000) * 1_000_000);
    assertThat(texts(point.getAttributesList())).containsExactlyEntriesOf(Map.of("code", "200"));
  }

  @ParameterizedTest
  @CsvSource({
    "checkout, checkout,",
    "shop/checkout, checkout, shop",
    "a/b/c, a/b/c,",
    "/checkout, /checkout,",
    "checkout/, checkout/,"
  })
  void job_isTheService_withItsNamespace(String job, String name, @Nullable String namespace) {
    Translated translated =
        Translated.version2(
            PrometheusSeries.of(
                Map.of("__name__", "up", "job", job, "instance", "a:80"), sample(1)));

    Map<String, String> expected = new TreeMap<>();
    expected.put("service.name", name);
    expected.put("service.instance.id", "a:80");
    if (namespace != null) {
      expected.put("service.namespace", namespace);
    }
    assertThat(texts(translated.request().getResourceMetrics(0).getResource().getAttributesList()))
        .isEqualTo(expected);
    assertThat(translated.onlyMetric().getGauge().getDataPoints(0).getAttributesList()).isEmpty();
  }

  /** OTLP has a field for each kind of point: the data has to be the one that fits. */
  @ParameterizedTest
  @CsvSource({
    "0, x_total, gauge",
    "1, x, counter",
    "2, x, gauge",
    "3, x_bucket, counter",
    "3, x_count, counter",
    "3, x_sum, counter",
    "3, x_created, gauge",
    "4, x_bucket, gauge",
    "5, x, gauge",
    "5, x_count, counter",
    "6, x_info, sum",
    "7, x, sum",
    "99, x, gauge"
  })
  void numbers_areTranslatedByMetricType(int type, String name, String expected) {
    Metric metric =
        Translated.version2(
                PrometheusSeries.of(Map.of("__name__", name), sample(1)).described(type, "", ""))
            .onlyMetric();

    String kind =
        metric.hasGauge() ? "gauge" : metric.getSum().getIsMonotonic() ? "counter" : "sum";
    assertThat(kind).isEqualTo(expected);
  }

  @Test
  void staleMarker_isAPointWithoutRecordedValue() {
    NumberDataPoint point =
        Translated.version2(
                PrometheusSeries.of(
                    Map.of("__name__", "up"), new Sample(TIME, 0, 0x7ff0000000000002L)))
            .onlyMetric()
            .getGauge()
            .getDataPoints(0);

    assertThat(point.getFlags()).isEqualTo(1);
    assertThat(point.getValueCase()).isEqualTo(NumberDataPoint.ValueCase.VALUE_NOT_SET);
  }

  @Test
  void exemplar_hasAPointOfItsOwn_andItsIdsAreIds() {
    Translated translated =
        Translated.version2(
            PrometheusSeries.of(Map.of("__name__", "x_bucket", "le", "0.5"))
                .described(HISTOGRAM, "", "")
                .with(
                    exemplar("trace_id", "5b8efff798038103d269b633813fc60c", "user", "7"),
                    exemplar("trace_id", "an opaque one", "span_id", "eee19b7ec3c1b174")));

    Metric metric = translated.onlyMetric();
    assertThat(texts(metric.getMetadataList())).containsEntry("prometheus.series", "exemplars");
    List<NumberDataPoint> points = metric.getGauge().getDataPointsList();
    assertThat(points).extracting(NumberDataPoint::getFlags).containsExactly(1, 1);
    assertThat(points)
        .extracting(NumberDataPoint::getTimeUnixNano)
        .doesNotHaveDuplicates()
        .allMatch(nanos -> nanos / 1_000_000 == TIME);
    var first = points.getFirst().getExemplars(0);
    assertThat(first.getTimeUnixNano()).isEqualTo(TIME * 1_000_000);
    assertThat(first.getAsDouble()).isEqualTo(0.25);
    assertThat(first.getTraceId())
        .isEqualTo(ByteString.fromHex("5b8efff798038103d269b633813fc60c"));
    assertThat(texts(first.getFilteredAttributesList()))
        .containsExactlyEntriesOf(Map.of("user", "7"));
    var second = points.get(1).getExemplars(0);
    assertThat(second.getSpanId()).isEqualTo(ByteString.fromHex("eee19b7ec3c1b174"));
    assertThat(texts(second.getFilteredAttributesList()))
        .containsExactlyEntriesOf(Map.of("trace_id", "an opaque one"));
    assertThat(translated.tally().exemplars()).isEqualTo(2);
  }

  @Test
  void exemplarSentAgain_inAnotherRequest_isTheSamePoint() {
    PrometheusSeries series =
        PrometheusSeries.of(Map.of("__name__", "x")).with(exemplar("trace_id", "a"));
    PrometheusSeries other = PrometheusSeries.of(Map.of("__name__", "other"), sample(1));

    Metric alone = Translated.version2(series).onlyMetric();
    assertThat(Translated.version2(other, series).metrics().getLast()).isEqualTo(alone);
  }

  @Test
  void seriesThatFollowEachOther_shareResourceAndMetric() {
    Translated translated =
        Translated.version2(
            PrometheusSeries.of(Map.of("__name__", "a", "job", "j", "x", "1"), sample(1)),
            PrometheusSeries.of(Map.of("__name__", "a", "job", "j", "x", "2"), sample(2)),
            PrometheusSeries.of(Map.of("__name__", "b", "job", "j"), sample(3)),
            PrometheusSeries.of(Map.of("__name__", "b", "job", "k"), sample(4)));

    assertThat(translated.request().getResourceMetricsList()).hasSize(2);
    assertThat(translated.metrics())
        .extracting(Metric::getName, metric -> metric.getGauge().getDataPointsCount())
        .containsExactly(tuple("a", 2), tuple("b", 1), tuple("b", 1));
  }

  @Test
  void metadataOf1_0_isKnownToLaterRequests_andToThePartsOfAHistogram() {
    MetricFamilies families = new MetricFamilies();
    byte[] samples =
        RemoteWrite.version1(List.of(PrometheusSeries.of(Map.of("__name__", "x_sum"), sample(1))));
    assertThat(Translated.version1(families, samples).onlyMetric().hasGauge()).isTrue();

    Translated.version1(
        families, RemoteWrite.metadata("x", new Metadata(HISTOGRAM, "How long.", "seconds")));

    Metric metric = Translated.version1(families, samples).onlyMetric();
    assertThat(metric.getSum().getIsMonotonic()).isTrue();
    assertThat(metric.getDescription()).isEqualTo("How long.");
    assertThat(metric.getUnit()).isEqualTo("seconds");
  }

  @Test
  void metadataWithoutSeries_isNoRequestInOtlp() {
    Translated translated =
        Translated.version1(
            new MetricFamilies(), RemoteWrite.metadata("x", new Metadata(COUNTER, "", "")));

    assertThat(translated.request().getResourceMetricsList()).isEmpty();
    assertThat(translated.tally().omitted().items()).isZero();
  }

  /** OTLP repeats the labels on each point: a small request may become a huge one. */
  @Test
  void requestThatGrowsTooLarge_isAbortedEarly() {
    Sample[] samples = new Sample[1_000];
    for (int i = 0; i < samples.length; i++) {
      samples[i] = new Sample(TIME + i, 0, 0);
    }
    Translated translated =
        Translated.version2(
            PrometheusSeries.of(Map.of("__name__", "x", "long", "a".repeat(1 << 16)), samples));

    assertThat(translated.fill()).isEqualTo(Fill.TOO_LARGE);
    assertThat(translated.tally().samples()).isLessThan(samples.length);
  }

  private static Sample sample(double value) {
    return new Sample(TIME, 0, bits(value));
  }

  private static long bits(double value) {
    return Double.doubleToRawLongBits(value);
  }

  private static Exemplar exemplar(String... labels) {
    TreeMap<String, String> all = new TreeMap<>();
    for (int i = 0; i < labels.length; i += 2) {
      all.put(labels[i], labels[i + 1]);
    }
    return new Exemplar(all, TIME, 0.25);
  }

  private static Map<String, String> texts(List<KeyValue> attributes) {
    return attributes.stream()
        .collect(Collectors.toMap(KeyValue::getKey, one -> one.getValue().getStringValue()));
  }
}

package io.heliograph.query.promql;

import static io.heliograph.testkit.otlp.OtlpValues.attribute;
import static io.heliograph.testkit.otlp.OtlpValues.number;
import static io.heliograph.testkit.otlp.OtlpValues.text;

import com.google.common.base.Splitter;
import com.google.protobuf.ByteString;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TeamDetails;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.wire.metric.PrometheusMetadata;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.ArrayValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.common.v1.KeyValueList;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.resource.v1.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Random series and matchers from a small vocabulary, so that names and values often collide. */
final class TrickySeries {

  static final List<Double> BOUNDS = List.of(7.0, Double.POSITIVE_INFINITY);

  /** Points have this key twice, which OTLP forbids. */
  static final String REPEATED = "twice";

  private static final List<String> KEYS =
      words(
          "a.b a_b a-b 1x key_1x _y é😀z job instance le service service_namespace otel_scope_name otel.scope.a_b service_name namespace pod node");

  static final List<String> LABELS =
      Stream.concat(
              KEYS.stream(),
              words(
                  "a_b job instance key_y __z otel_scope_a_b otel_scope_schema_url service.name heliograph_team rare rare missing")
                  .stream())
          .toList();

  private static final List<AnyValue> STRINGS =
      Stream.of("x", "x", "y", "y", "", "7", "x;y", "y/x").map(value -> text(value)).toList();

  private static final List<AnyValue> TYPED =
      List.of(
          number(7),
          AnyValue.getDefaultInstance(),
          AnyValue.newBuilder().setBoolValue(true).build(),
          real(7),
          real(-0.0),
          real(1e21),
          real(Double.NaN),
          real(Double.NEGATIVE_INFINITY),
          AnyValue.newBuilder().setBytesValue(ByteString.copyFromUtf8("x")).build(),
          AnyValue.newBuilder().setArrayValue(ArrayValue.newBuilder().addValues(number(7))).build(),
          AnyValue.newBuilder().setKvlistValue(KeyValueList.getDefaultInstance()).build());

  private static final List<String> PATTERNS =
      words(".+ .* x.* x;.* y/.+ 7.* (x|y) x|7| .*x (?i)X tr.e [0-9]+ r1.*");

  private static final List<String> METRICS =
      words("cpu.time cpu_time total.cpu 1st.ratio.x kube_pod node_load .odd");

  private static final List<String> NAME_PATTERNS =
      words(
          "cpu.* cpu_time_sec.* .*total .+ _1st_x_.* .*_bucket (cpu_total|odd) target_info kube_pod|cpu_time_seconds_count");

  private final SplittableRandom random;

  TrickySeries(SplittableRandom random) {
    this.random = random;
  }

  private static List<String> words(String text) {
    return Splitter.on(' ').splitToList(text);
  }

  private static AnyValue real(double value) {
    return AnyValue.newBuilder().setDoubleValue(value).build();
  }

  <T> T oneOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private AnyValue value() {
    return oneOf(random.nextInt(4) == 0 ? TYPED : STRINGS);
  }

  /** The rare keys and values show whether a list includes series that it must not. */
  private List<KeyValue> attributes(int oneIn) {
    List<KeyValue> attributes = new ArrayList<>();
    for (String key : KEYS) {
      if (random.nextInt(key.startsWith("a") ? 3 : oneIn) == 0) {
        attributes.add(attribute(key, value()));
      }
    }
    if (random.nextBoolean()) {
      attributes.add(attribute("rare", text("r" + random.nextInt(500))));
    }
    if (random.nextInt(oneIn) == 0) {
      attributes.add(attribute("rare." + random.nextInt(100), value()));
    }
    return attributes;
  }

  /** There are few targets, so that their resources run side by side, or replace each other. */
  Resource resource() {
    Resource.Builder resource = Resource.newBuilder();
    for (String key : ResourceNaming.IDENTIFYING) {
      if (random.nextInt(key.equals(ResourceNaming.SERVICE) ? 6 : 2) > 0) {
        resource.addAttributes(attribute(key, random.nextBoolean() ? text("x") : value()));
      }
    }
    if (random.nextInt(10) == 0) {
      resource.addAttributes(attribute(ServiceScope.TEAM_ATTRIBUTE, oneOf(STRINGS)));
    }
    return resource.addAllAttributes(random.nextInt(5) == 0 ? List.of() : attributes(8)).build();
  }

  MetricsData metrics(Resource resource, long unixNanos) {
    MetricsData.Builder data = MetricsData.newBuilder();
    var ofResource = data.addResourceMetricsBuilder().setResource(resource);
    List<Metric> metrics = Stream.generate(() -> metric(unixNanos)).limit(3).toList();
    ofResource.addScopeMetricsBuilder().addAllMetrics(metrics);
    if (random.nextInt(3) == 0) {
      ofResource
          .addScopeMetricsBuilder()
          .addMetrics(metrics.getFirst())
          .setSchemaUrl(oneOf(STRINGS).getStringValue())
          .getScopeBuilder()
          .setName(oneOf(STRINGS).getStringValue())
          .addAllAttributes(attributes(20));
    }
    return data.build();
  }

  private Metric metric(long unixNanos) {
    Metric.Builder metric =
        Metric.newBuilder().setName(oneOf(METRICS)).setUnit(oneOf(List.of("", "s", "1")));
    var cumulative = AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE;
    int type = random.nextInt(5);
    for (int i = 0; i < 4; i++) {
      List<KeyValue> attributes = i == 0 ? new ArrayList<>() : attributes(6);
      if (random.nextInt(8) == 0) {
        attributes.add(attribute(REPEATED, text("x")));
        attributes.add(attribute(REPEATED, oneOf(List.of(text("y"), text("7")))));
      }
      var point =
          NumberDataPoint.newBuilder()
              .setTimeUnixNano(unixNanos)
              .setAsInt(1)
              .addAllAttributes(attributes);
      switch (type) {
        case 0 ->
            metric
                .getHistogramBuilder()
                .setAggregationTemporality(cumulative)
                .addDataPointsBuilder()
                .setTimeUnixNano(unixNanos)
                .setCount(2)
                .setSum(9)
                .addExplicitBounds(BOUNDS.getFirst())
                .addAllBucketCounts(List.of(1L, 1L))
                .addAllAttributes(attributes);
        case 1 ->
            metric
                .getSumBuilder()
                .setIsMonotonic(true)
                .setAggregationTemporality(cumulative)
                .addDataPoints(point);
        default -> metric.getGaugeBuilder().addDataPoints(point);
      }
    }
    if (type > 2) {
      String series =
          random.nextInt(6) == 0 ? PrometheusMetadata.EXEMPLARS : PrometheusMetadata.SAMPLES;
      metric.addMetadata(attribute(PrometheusMetadata.SERIES, text(series)));
    }
    return metric.build();
  }

  /** A matcher that often has a value of the given series. */
  LabelMatcher matcher(ReleasedMatcher.Stored example) {
    if (random.nextInt(4) == 0) {
      return matcher(
          Labels.METRIC_NAME, oneOf(MetricMatch.allNames(example.metric())), NAME_PATTERNS);
    }
    if (random.nextInt(20) == 0) {
      return new LabelMatcher(
          "service", LabelMatcher.Kind.EQUAL, oneOf(List.of("y/x", "x/", "/x", "x/x")));
    }
    List<String> present =
        LABELS.stream().filter(one -> !example.naming().value(one).isEmpty()).toList();
    String label =
        random.nextInt(20) == 0
            ? REPEATED
            : oneOf(present.isEmpty() || random.nextInt(3) == 0 ? LABELS : present);
    return matcher(
        label,
        random.nextInt(3) == 0 ? AttributeNaming.text(value()) : example.naming().value(label),
        PATTERNS);
  }

  private LabelMatcher matcher(String label, String value, List<String> patterns) {
    return switch (random.nextInt(8)) {
      case 0 -> new LabelMatcher(label, LabelMatcher.Kind.NOT_EQUAL, value);
      case 1 -> new LabelMatcher(label, LabelMatcher.Kind.NOT_REGEX, oneOf(patterns));
      case 2, 3 -> new LabelMatcher(label, LabelMatcher.Kind.REGEX, oneOf(patterns));
      default -> new LabelMatcher(label, LabelMatcher.Kind.EQUAL, value);
    };
  }

  ServiceScope scope() {
    List<String> pods =
        oneOf(List.of(List.of(), List.of("x/*"), List.of("*/y"), List.of("y/x/*", "7/x")));
    return ServiceScope.of(List.of("x"), List.of(oneOf(List.of("x", "y*", "none"))))
        .with(new TeamDetails(pods, oneOf(List.of(List.of(), List.of("x"))), Map.of()));
  }
}

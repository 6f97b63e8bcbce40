package io.heliograph.server;

import static io.heliograph.api.v1.ExportSignal.EXPORT_SIGNAL_LOGS;
import static io.heliograph.api.v1.ExportSignal.EXPORT_SIGNAL_METRICS;
import static io.heliograph.api.v1.ExportSignal.EXPORT_SIGNAL_PROFILES;
import static io.heliograph.api.v1.ExportSignal.EXPORT_SIGNAL_TRACES;
import static io.heliograph.server.ExtremeRequest.NAME;
import static io.heliograph.server.ExtremeRequest.SERVICE;
import static io.heliograph.server.ExtremeRequest.spanId;
import static io.heliograph.server.ExtremeRequest.traceId;
import static io.heliograph.testkit.otlp.OtlpValues.attribute;
import static io.heliograph.testkit.otlp.OtlpValues.text;
import static io.heliograph.wire.validation.ItemValidator.ELEMENTS_MAX;
import static io.heliograph.wire.validation.ItemValidator.VALUE_DEPTH_MAX;

import io.heliograph.api.v1.ExportSignal;
import io.heliograph.base.process.ProcessBudget;
import io.heliograph.server.ExtremeRequest.Points;
import io.heliograph.server.ExtremeRequest.Records;
import io.heliograph.server.ExtremeRequest.Samples;
import io.heliograph.server.ExtremeRequest.Spans;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Exemplar;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.trace.v1.Span;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The shapes of legal requests that are extreme in one respect each. Stateless. */
final class ExtremeShapes {

  static final int HEAP_MIB = 512;

  static final List<ExportSignal> SIGNALS =
      List.of(
          EXPORT_SIGNAL_TRACES, EXPORT_SIGNAL_LOGS, EXPORT_SIGNAL_METRICS, EXPORT_SIGNAL_PROFILES);

  private static final int MIB = 1 << 20;

  /** Leaves room for the resource, and for a survivor space, which the JVM does not count. */
  private static final int LARGEST_ITEM_BYTES =
      new ProcessBudget((long) HEAP_MIB * MIB, 2).itemBytesMax() / 100 * 95;

  /** A request of profiles has lower limits for the size and the depth of attributes. */
  private static final int SAMPLE_ATTRIBUTE_BYTES = 3 * MIB / 2;

  private static final int SAMPLE_VALUE_DEPTH = 16;

  private static final AggregationTemporality DELTA =
      AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA;

  /** The name, such as {@code logs/long-values}, selects it in a test run. */
  record Shape(String name, ExportSignal signal, BiConsumer<ExtremeRequest, ExtremeValues> filler) {
    @Override
    public String toString() {
      return name;
    }
  }

  private ExtremeShapes() {}

  static String label(ExportSignal signal) {
    return signal.name().substring("EXPORT_SIGNAL_".length()).toLowerCase(Locale.ROOT);
  }

  static List<Shape> of(ExportSignal signal) {
    List<Shape> shapes = new ArrayList<>();
    BiConsumer<String, BiConsumer<ExtremeRequest, ExtremeValues>> add =
        (name, filler) -> shapes.add(new Shape(label(signal) + "/" + name, signal, filler));
    add.accept("distinct-keys", attributes(4 * MIB, v -> v.distinctKeys(2)));
    add.accept("wide-items", attributes(6 * MIB, v -> v.distinctKeys(v.upTo(ELEMENTS_MAX))));
    add.accept("nested-values", ExtremeShapes::nestedValues);
    add.accept("long-values", attributes(24 * MIB, v -> one("note", v.noise(v.anyUpTo(MIB)))));
    add.accept("long-keys", attributes(12 * MIB, v -> one(v.noise(v.anyUpTo(MIB)), "on")));
    add.accept("compressible", attributes(60 * MIB, ExtremeShapes::padding));
    add.accept("largest-items", attributes(12 * MIB, v -> sized(v, v.scaled(LARGEST_ITEM_BYTES))));
    add.accept("oversized-items", attributes(1, v -> sized(v, v.upTo(16 * MIB))));
    add.accept("tiny-items", names(240_000, _ -> NAME));
    add.accept("many-names", names(100_000, ExtremeValues::word));
    add.accept("long-names", names(100, v -> v.noise(v.anyUpTo(MIB))));
    add.accept("many-values", attributes(2 * MIB, v -> one("user", v.word())));
    add.accept(
        "many-services", (r, v) -> resources(r, v, v::word, () -> one("host.name", v.word())));
    add.accept("resource-keys", (r, v) -> resources(r, v, () -> SERVICE, () -> v.distinctKeys(4)));
    add.accept("large-resource", ExtremeShapes::largeResource);
    switch (signal) {
      case EXPORT_SIGNAL_TRACES -> {
        add.accept("events", (r, v) -> events((Spans) r, v));
        add.accept("links", (r, v) -> links((Spans) r, v));
        add.accept("large-trace", (r, v) -> largeTrace((Spans) r, v));
        add.accept("many-peers", (r, v) -> manyPeers((Spans) r, v));
        add.accept("exceptions", (r, v) -> exceptions((Spans) r, v, 20_000));
        add.accept("tiny-exceptions", (r, v) -> exceptions((Spans) r, v, 1));
      }
      case EXPORT_SIGNAL_LOGS -> {
        add.accept("exceptions", attributes(12 * MIB, v -> v.exception(v.anyUpTo(20_000))));
        add.accept("many-words", lines("zebra ", " ", ""));
        add.accept("json-keys", ExtremeShapes::jsonKeys);
        add.accept("map-bodies", (r, v) -> mapBodies((Records) r, v));
      }
      case EXPORT_SIGNAL_METRICS -> {
        add.accept("wide-histograms", (r, v) -> wideHistograms((Points) r, v));
        add.accept("exponential-histograms", (r, v) -> exponentialHistograms((Points) r, v));
        add.accept("exemplars", (r, v) -> exemplars((Points) r, v));
      }
      default -> {
        add.accept("deep-stacks", (r, v) -> deepStacks((Samples) r, v));
        add.accept("mangled-names", names(20_000, ExtremeValues::mangledName));
      }
    }
    return shapes;
  }

  /** Adds items until their attributes have a size. */
  private static BiConsumer<ExtremeRequest, ExtremeValues> attributes(
      int bytesMax, Function<ExtremeValues, List<KeyValue>> attributes) {
    return (request, values) -> {
      int max = request instanceof Samples ? Math.min(bytesMax, SAMPLE_ATTRIBUTE_BYTES) : bytesMax;
      for (int left = values.upTo(max); left > 0; ) {
        List<KeyValue> next = attributes.apply(values);
        request.add(NAME, next);
        left -= next.stream().mapToInt(KeyValue::getSerializedSize).sum();
      }
    };
  }

  private static BiConsumer<ExtremeRequest, ExtremeValues> names(
      int itemsMax, Function<ExtremeValues, String> name) {
    return (request, values) -> {
      for (int count = values.upTo(itemsMax); count > 0; count--) {
        request.add(name.apply(values), List.of());
      }
    };
  }

  /** Log lines of distinct words. */
  private static BiConsumer<ExtremeRequest, ExtremeValues> lines(
      String prefix, String delimiter, String suffix) {
    return (request, values) -> {
      for (int left = values.upTo(600_000); left > 0; ) {
        List<String> words = values.list(values.anyUpTo(100_000), values::word);
        request.add(prefix + String.join(delimiter, words) + suffix, List.of());
        left -= words.size();
      }
    };
  }

  /** LogQL repeats the outer key in the label of each member. */
  private static void jsonKeys(ExtremeRequest request, ExtremeValues values) {
    String outer = "k".repeat(values.anyUpTo(100_000));
    lines("{\"" + outer + "\":{\"", "\":1,\"", "\":1}}").accept(request, values);
  }

  private static List<KeyValue> one(String key, String value) {
    return List.of(attribute(key, text(value)));
  }

  private static void nestedValues(ExtremeRequest request, ExtremeValues values) {
    int depth = request instanceof Samples ? SAMPLE_VALUE_DEPTH : VALUE_DEPTH_MAX;
    attributes(6 * MIB, v -> List.of(attribute("tree", v.nested(depth)))).accept(request, values);
  }

  /** Gzip leaves a thousandth of it. JSON has 6 bytes for U+0001. */
  private static List<KeyValue> padding(ExtremeValues values) {
    String letter = values.random().nextBoolean() ? "z" : "\u0001";
    return one("padding", values.word() + letter.repeat(values.upTo(MIB)));
  }

  private static List<KeyValue> sized(ExtremeValues values, int bytes) {
    return values.random().nextBoolean()
        ? one("note", values.noise(bytes))
        : List.of(attribute("list", values.emptyValues(bytes)));
  }

  private static void resources(
      ExtremeRequest request,
      ExtremeValues values,
      Supplier<String> service,
      Supplier<List<KeyValue>> attributes) {
    request.add(NAME, List.of());
    for (int count = values.upTo(16_000); count > 0; count--) {
      request.resource(service.get(), attributes.get());
      request.add(NAME, List.of());
    }
  }

  /** Most APIs repeat the resource for each item, and a series has it in its identity. */
  private static void largeResource(ExtremeRequest request, ExtremeValues values) {
    request.resource(SERVICE, one("process.command_line", values.noise(values.upTo(MIB))));
    attributes(200_000, v -> one("user", v.word())).accept(request, values);
    if (request instanceof Points points) {
      exemplars(points, values);
    }
  }

  private static void events(Spans spans, ExtremeValues values) {
    for (int count = values.upTo(8); count > 0; count--) {
      Span.Builder span = spans.next(NAME);
      int keys = values.random().nextInt(2);
      for (int event = values.upTo(ELEMENTS_MAX); event > 0; event--) {
        span.addEvents(
            Span.Event.newBuilder()
                .setTimeUnixNano(spans.unixNanos + event)
                .setName("step")
                .addAllAttributes(values.distinctKeys(keys)));
      }
      spans.add(span);
    }
  }

  private static void links(Spans spans, ExtremeValues values) {
    for (int count = values.upTo(6); count > 0; count--) {
      Span.Builder span = spans.next(NAME).setKind(Span.SpanKind.SPAN_KIND_CONSUMER);
      for (int link = values.upTo(ELEMENTS_MAX); link > 0; link--) {
        span.addLinks(
            Span.Link.newBuilder()
                .setTraceId(traceId(spans.number, values.random().nextInt()))
                .setSpanId(spanId(link)));
      }
      spans.add(span.addAllAttributes(one("messaging.destination.name", "zebra")));
    }
  }

  /** A chain, or a root with all other spans as its children. */
  private static void largeTrace(Spans spans, ExtremeValues values) {
    boolean isChain = values.random().nextBoolean();
    spans.add(spans.next(NAME));
    for (int count = values.upTo(150_000); count > 0; count--) {
      int parent = isChain ? spans.items - 1 : 0;
      spans.add(
          spans
              .next("step " + count % 50)
              .setTraceId(traceId(spans.number, 0))
              .setParentSpanId(spanId(parent))
              .setKindValue(1 + count % 3));
    }
  }

  private static void manyPeers(Spans spans, ExtremeValues values) {
    for (int count = values.upTo(60_000); count > 0; count--) {
      spans.add(
          spans
              .next("SELECT")
              .setKind(Span.SpanKind.SPAN_KIND_CLIENT)
              .addAllAttributes(one("db.system.name", "postgresql"))
              .addAllAttributes(one("server.address", count % 2 == 0 ? "zebra" : values.word()))
              .addAllAttributes(one("db.query.text", "select * from " + values.word())));
    }
  }

  private static void exceptions(Spans spans, ExtremeValues values, int framesMax) {
    for (int left = values.upTo(12 * MIB); left > 0; ) {
      Span.Builder span = spans.next(NAME);
      for (int frames = 0; frames < 100; ) {
        int count = values.anyUpTo(framesMax);
        span.addEventsBuilder()
            .setName("exception")
            .setTimeUnixNano(spans.unixNanos)
            .addAllAttributes(values.exception(count));
        frames += count;
      }
      spans.add(span);
      left -= span.build().getSerializedSize();
    }
  }

  private static void mapBodies(Records records, ExtremeValues values) {
    for (int left = values.upTo(200_000); left > 0; ) {
      List<KeyValue> entries = values.distinctKeys(values.anyUpTo(ELEMENTS_MAX));
      records.add(ExtremeValues.map(entries), List.of());
      left -= entries.size();
    }
  }

  /** Prometheus's API has a series for each bucket. */
  private static void wideHistograms(Points points, ExtremeValues values) {
    for (int left = values.upTo(800_000); left > 0; ) {
      int buckets = values.anyUpTo(ELEMENTS_MAX);
      Metric.Builder metric = Metric.newBuilder().setName("zebra.wait");
      metric
          .getHistogramBuilder()
          .setAggregationTemporality(DELTA)
          .addDataPointsBuilder()
          .setTimeUnixNano(points.next())
          .addAllAttributes(one("user", values.word()))
          .setCount(buckets)
          .addAllBucketCounts(Collections.nCopies(buckets, 1L))
          .addAllExplicitBounds(IntStream.range(1, buckets).asDoubleStream().boxed().toList());
      points.add(metric);
      left -= buckets;
    }
  }

  /** Points of one series, whose buckets are far apart. */
  private static void exponentialHistograms(Points points, ExtremeValues values) {
    for (int count = values.upTo(100); count > 0; count--) {
      int buckets = values.upTo(ELEMENTS_MAX);
      Metric.Builder metric = Metric.newBuilder().setName("zebra.wait");
      metric
          .getExponentialHistogramBuilder()
          .setAggregationTemporality(DELTA)
          .addDataPointsBuilder()
          .setTimeUnixNano(points.next())
          .setScale(20)
          .setCount(buckets)
          .getPositiveBuilder()
          .setOffset(values.random().nextInt(-1_000_000_000, 1_000_000_000))
          .addAllBucketCounts(Collections.nCopies(buckets, 1L));
      points.add(metric);
    }
  }

  private static void exemplars(Points points, ExtremeValues values) {
    for (int left = values.upTo(200_000); left > 0; ) {
      long time = points.next();
      List<Exemplar> exemplars =
          values.list(
              values.anyUpTo(40_000),
              () ->
                  Exemplar.newBuilder()
                      .setTimeUnixNano(time)
                      .setAsDouble(values.random().nextDouble())
                      .setTraceId(traceId(points.number, values.random().nextInt()))
                      .setSpanId(spanId(0))
                      .addAllFilteredAttributes(values.distinctKeys(1))
                      .build());
      Metric.Builder metric = Metric.newBuilder().setName("zebra.wait");
      metric
          .getGaugeBuilder()
          .addDataPointsBuilder()
          .setTimeUnixNano(time)
          .setAsInt(left)
          .addAllExemplars(exemplars);
      points.add(metric);
      left -= exemplars.size();
    }
  }

  /** Few functions, in stacks that share almost no call path. */
  private static void deepStacks(Samples samples, ExtremeValues values) {
    List<String> functions = values.list(100, values::word);
    for (int left = values.upTo(400_000); left > 0; ) {
      List<String> stack =
          values.list(values.anyUpTo(100_000), () -> functions.get(values.random().nextInt(100)));
      samples.add(stack, List.of());
      left -= stack.size();
    }
  }
}

package io.heliograph.server;

import static io.heliograph.testkit.otlp.OtlpValues.attribute;
import static io.heliograph.testkit.otlp.OtlpValues.text;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.heliograph.api.v1.ExportSignal;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.collector.profiles.v1development.ExportProfilesServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.ScopeLogs;
import io.opentelemetry.proto.logs.v1.SeverityNumber;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import io.opentelemetry.proto.profiles.v1development.Function;
import io.opentelemetry.proto.profiles.v1development.KeyValueAndUnit;
import io.opentelemetry.proto.profiles.v1development.Line;
import io.opentelemetry.proto.profiles.v1development.Location;
import io.opentelemetry.proto.profiles.v1development.Profile;
import io.opentelemetry.proto.profiles.v1development.ProfilesDictionary;
import io.opentelemetry.proto.profiles.v1development.Sample;
import io.opentelemetry.proto.profiles.v1development.Stack;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status.StatusCode;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Builds an export request of one signal, so that a shape can be the same for all four. Its names
 * are those that {@code tenant-questions.txt} queries. Confined to one thread.
 */
abstract sealed class ExtremeRequest {

  /** The resource attribute with the number of the request. */
  static final String NUMBER_KEY = "service.instance.id";

  static final String SERVICE = "zebra-shop";
  static final String NAME = "zebra.depth";

  final int number;
  final long unixNanos;
  int items;

  private ExtremeRequest(int number, long unixNanos) {
    this.number = number;
    this.unixNanos = unixNanos;
  }

  static ExtremeRequest of(ExportSignal signal, int number, long unixNanos) {
    ExtremeRequest request =
        switch (signal) {
          case EXPORT_SIGNAL_TRACES -> new Spans(number, unixNanos);
          case EXPORT_SIGNAL_LOGS -> new Records(number, unixNanos);
          case EXPORT_SIGNAL_METRICS -> new Points(number, unixNanos);
          default -> new Samples(number, unixNanos);
        };
    request.resource(SERVICE, List.of(attribute("host.name", text("zebra-host"))));
    return request;
  }

  /** The ID of a request's first trace is {@code traceId(number, 0)}. */
  static ByteString traceId(int number, int trace) {
    return ByteString.copyFrom(ByteBuffer.allocate(16).putLong(number).putLong(trace).array());
  }

  static ByteString spanId(int span) {
    return ByteString.copyFrom(ByteBuffer.allocate(8).putLong(span + 1L).array());
  }

  /** Starts the resource of the next items. */
  final void resource(String service, List<KeyValue> attributes) {
    start(
        Resource.newBuilder()
            .addAttributes(attribute("service.name", text(service)))
            .addAttributes(attribute(NUMBER_KEY, text("request-" + number)))
            .addAllAttributes(attributes)
            .build());
  }

  abstract void start(Resource resource);

  /** Adds an item. The name is that of a span, a metric or a function, or a log record's body. */
  abstract void add(String name, List<KeyValue> attributes);

  abstract Message build();

  static final class Spans extends ExtremeRequest {
    private final ExportTraceServiceRequest.Builder request =
        ExportTraceServiceRequest.newBuilder();
    private ScopeSpans.Builder scope = ScopeSpans.newBuilder();

    private Spans(int number, long unixNanos) {
      super(number, unixNanos);
    }

    @Override
    void start(Resource resource) {
      scope = request.addResourceSpansBuilder().setResource(resource).addScopeSpansBuilder();
    }

    /** The next span, which is the root of a trace. One in eight fails, starting with the first. */
    Span.Builder next(String name) {
      Span.Builder span =
          Span.newBuilder()
              .setTraceId(traceId(number, items))
              .setSpanId(spanId(items))
              .setName(name)
              .setKind(Span.SpanKind.SPAN_KIND_SERVER)
              .setStartTimeUnixNano(unixNanos + items)
              .setEndTimeUnixNano(unixNanos + 1_000_000L * (1 + items % 100));
      if (items++ % 8 == 0) {
        span.getStatusBuilder().setCode(StatusCode.STATUS_CODE_ERROR);
      }
      return span;
    }

    void add(Span.Builder span) {
      scope.addSpans(span.build());
    }

    @Override
    void add(String name, List<KeyValue> attributes) {
      add(next(name).addAllAttributes(attributes));
    }

    @Override
    Message build() {
      return request.build();
    }
  }

  static final class Records extends ExtremeRequest {
    private final ExportLogsServiceRequest.Builder request = ExportLogsServiceRequest.newBuilder();
    private ScopeLogs.Builder scope = ScopeLogs.newBuilder();

    private Records(int number, long unixNanos) {
      super(number, unixNanos);
    }

    @Override
    void start(Resource resource) {
      scope = request.addResourceLogsBuilder().setResource(resource).addScopeLogsBuilder();
    }

    void add(AnyValue body, List<KeyValue> attributes) {
      scope.addLogRecords(
          LogRecord.newBuilder()
              .setTimeUnixNano(unixNanos + ++items)
              .setSeverityNumber(SeverityNumber.SEVERITY_NUMBER_ERROR)
              .setBody(body)
              .addAllAttributes(attributes)
              .build());
    }

    @Override
    void add(String name, List<KeyValue> attributes) {
      add(text(name), attributes);
    }

    @Override
    Message build() {
      return request.build();
    }
  }

  static final class Points extends ExtremeRequest {
    private final ExportMetricsServiceRequest.Builder request =
        ExportMetricsServiceRequest.newBuilder();
    private ScopeMetrics.Builder scope = ScopeMetrics.newBuilder();

    private Points(int number, long unixNanos) {
      super(number, unixNanos);
    }

    @Override
    void start(Resource resource) {
      scope = request.addResourceMetricsBuilder().setResource(resource).addScopeMetricsBuilder();
    }

    /** The time of the next point. A series can have 240,000 in the last four minutes. */
    long next() {
      return unixNanos - 240_000_000_000L + 1_000_000L * items++;
    }

    void add(Metric.Builder metric) {
      scope.addMetrics(metric.build());
    }

    @Override
    void add(String name, List<KeyValue> attributes) {
      Metric.Builder metric = Metric.newBuilder().setName(name);
      metric
          .getGaugeBuilder()
          .addDataPointsBuilder()
          .setTimeUnixNano(next())
          .setAsInt(items)
          .addAllAttributes(attributes);
      add(metric);
    }

    @Override
    Message build() {
      return request.build();
    }
  }

  /** Each sample has the value 1, so that the total counts them even if equal ones are merged. */
  static final class Samples extends ExtremeRequest {
    private final ExportProfilesServiceRequest.Builder request =
        ExportProfilesServiceRequest.newBuilder();
    private final ProfilesDictionary.Builder dictionary =
        request
            .getDictionaryBuilder()
            .addStringTable("")
            .addFunctionTable(Function.getDefaultInstance())
            .addLocationTable(Location.getDefaultInstance())
            .addStackTable(Stack.getDefaultInstance())
            .addAttributeTable(KeyValueAndUnit.getDefaultInstance());
    private final Map<String, Integer> locations = new HashMap<>();
    private Profile.Builder profile = Profile.newBuilder();

    private Samples(int number, long unixNanos) {
      super(number, unixNanos);
    }

    @Override
    void start(Resource resource) {
      profile =
          request
              .addResourceProfilesBuilder()
              .setResource(resource)
              .addScopeProfilesBuilder()
              .addProfilesBuilder()
              .setTimeUnixNano(unixNanos)
              .setDurationNano(1_000_000_000);
      profile
          .getSampleTypeBuilder()
          .setTypeStrindex(string("cpu"))
          .setUnitStrindex(string("nanoseconds"));
    }

    void add(List<String> functions, List<KeyValue> attributes) {
      List<Integer> indexes = new ArrayList<>();
      for (KeyValue attribute : attributes) {
        indexes.add(dictionary.getAttributeTableCount());
        dictionary.addAttributeTable(
            KeyValueAndUnit.newBuilder()
                .setKeyStrindex(string(attribute.getKey()))
                .setValue(attribute.getValue()));
      }
      profile.addSamples(
          Sample.newBuilder()
              .setStackIndex(dictionary.getStackTableCount())
              .addAllAttributeIndices(indexes)
              .addValues(1));
      Stack.Builder stack = Stack.newBuilder();
      for (String function : functions) {
        stack.addLocationIndices(locations.computeIfAbsent(function, this::location));
      }
      dictionary.addStackTable(stack);
      items++;
    }

    @Override
    void add(String name, List<KeyValue> attributes) {
      add(List.of(name), attributes);
    }

    private int location(String function) {
      dictionary.addLocationTable(
          Location.newBuilder()
              .addLines(Line.newBuilder().setFunctionIndex(dictionary.getFunctionTableCount())));
      dictionary.addFunctionTable(Function.newBuilder().setNameStrindex(string(function)));
      return dictionary.getLocationTableCount() - 1;
    }

    private int string(String text) {
      return dictionary.addStringTable(text).getStringTableCount() - 1;
    }

    @Override
    Message build() {
      return request.build();
    }
  }
}

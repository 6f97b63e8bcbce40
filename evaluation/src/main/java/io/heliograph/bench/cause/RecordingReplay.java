package io.heliograph.bench.cause;

import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.heliograph.api.message.KeyValues;
import io.heliograph.base.encoding.ByteHash;
import io.heliograph.bench.cause.RecordedDay.LogRow;
import io.heliograph.bench.cause.RecordedDay.Piece;
import io.heliograph.bench.cause.RecordedDay.PointRow;
import io.heliograph.bench.cause.RecordedDay.SpanRow;
import io.heliograph.bench.data.Signal;
import io.heliograph.bench.load.OtlpTarget;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.LogsData;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Sends pieces of recordings as OTLP, moved to other times. Log records get no trace or span IDs.
 * Confined to one thread.
 */
final class RecordingReplay {

  static final long NANOS_PER_SECOND = 1_000_000_000;

  private static final int REQUEST_ITEMS = 4_000;

  /** No span has this ID. */
  private static final long UNKNOWN_PARENT = 1_000_000;

  private static final Map<String, Integer> SEVERITIES =
      Map.of("DEBUG", 5, "WARN", 13, "ERROR", 17);
  private static final int INFO = 9;

  private final RecordedDay day;
  private final OtlpTarget target;

  RecordingReplay(RecordedDay day, OtlpTarget target) {
    this.day = day;
    this.target = target;
  }

  /** Sends the traces and log records of some pieces, one after the other from a time. */
  void send(List<Piece> pieces, long startUnixNanos) throws IOException, InterruptedException {
    long start = startUnixNanos;
    for (Piece piece : pieces) {
      long injection = start - piece.fromSecond() * NANOS_PER_SECOND;
      List<SpanRow> spans =
          day.spans().get(piece.recording()).stream()
              .filter(row -> has(piece, row.traceMicros() / 1e6))
              .sorted(Comparator.comparingLong(SpanRow::traceMicros))
              .toList();
      long pieceStart = start;
      export(Signal.TRACES, spans, batch -> traces(batch, pieceStart, injection));
      List<LogRow> logs =
          day.logs().get(piece.recording()).stream()
              .filter(row -> has(piece, row.millis() / 1e3))
              .sorted(Comparator.comparingLong(LogRow::millis))
              .toList();
      export(Signal.LOGS, logs, batch -> logs(batch, injection));

      start += piece.seconds() * NANOS_PER_SECOND;
    }
  }

  /** Sends the metrics of a piece. */
  void sendMetrics(Piece piece, long startUnixNanos) throws IOException, InterruptedException {
    long injection = startUnixNanos - piece.fromSecond() * NANOS_PER_SECOND;
    MetricsData.Builder data = MetricsData.newBuilder();
    for (PointRow row : day.points().get(piece.recording())) {
      if (has(piece, (double) row.second())) {
        ScopeMetrics.Builder scope =
            data.addResourceMetricsBuilder()
                .setResource(resource(row.service()))
                .addScopeMetricsBuilder();
        long time = injection + row.second() * NANOS_PER_SECOND;
        row.values()
            .forEach((name, value) ->
                scope
                    .addMetricsBuilder()
                    .setName(name)
                    .getGaugeBuilder()
                    .addDataPointsBuilder()
                    .setTimeUnixNano(time)
                    .setAsDouble(value));
      }
    }
    export(Signal.METRICS, data.build());
  }

  private static boolean has(Piece piece, double second) {
    return second >= piece.fromSecond() && second < piece.fromSecond() + piece.seconds();
  }

  /**
   * @param copy makes the trace IDs of this copy of a piece unique
   */
  private static TracesData traces(List<SpanRow> rows, long copy, long injectionUnixNanos) {
    TracesData.Builder data = TracesData.newBuilder();
    byService(rows, SpanRow::service)
        .forEach((service, serviceRows) ->
            data.addResourceSpansBuilder()
                .setResource(resource(service))
                .addScopeSpansBuilder()
                .addAllSpans(
                    serviceRows.stream().map(row -> span(row, copy, injectionUnixNanos)).toList()));
    return data.build();
  }

  private static Span span(SpanRow row, long copy, long injectionUnixNanos) {
    long start = injectionUnixNanos + (row.traceMicros() + row.offsetMicros()) * 1_000;
    return Span.newBuilder()
        .setTraceId(id(row.trace() + 1, ByteHash.hash(row.trace(), copy)))
        .setSpanId(id(row.id()))
        .setParentSpanId(
            row.parent() == 0
                ? ByteString.EMPTY
                : id(row.parent() < 0 ? UNKNOWN_PARENT : row.parent()))
        .setName(row.name())
        .setKindValue(row.kind())
        .setStartTimeUnixNano(start)
        .setEndTimeUnixNano(start + row.durationMicros() * 1_000)
        .build();
  }

  private static ByteString id(long... parts) {
    ByteBuffer bytes = ByteBuffer.allocate(parts.length * Long.BYTES);
    bytes.asLongBuffer().put(parts);
    return ByteString.copyFrom(bytes);
  }

  private static LogsData logs(List<LogRow> rows, long injectionUnixNanos) {
    LogsData.Builder data = LogsData.newBuilder();
    byService(rows, LogRow::service)
        .forEach((service, serviceRows) ->
            data.addResourceLogsBuilder()
                .setResource(resource(service))
                .addScopeLogsBuilder()
                .addAllLogRecords(
                    serviceRows.stream().map(row -> record(row, injectionUnixNanos)).toList()));
    return data.build();
  }

  private static LogRecord record(LogRow row, long injectionUnixNanos) {
    return LogRecord.newBuilder()
        .setTimeUnixNano(injectionUnixNanos + row.millis() * 1_000_000)
        .setSeverityNumberValue(SEVERITIES.getOrDefault(row.level(), INFO))
        .setBody(AnyValue.newBuilder().setStringValue(row.body()))
        .build();
  }

  private static <T> Map<String, List<T>> byService(List<T> rows, Function<T, String> service) {
    return rows.stream().collect(Collectors.groupingBy(service, TreeMap::new, Collectors.toList()));
  }

  private static Resource resource(String service) {
    return Resource.newBuilder().addAttributes(KeyValues.of("service.name", service)).build();
  }

  private <T> void export(Signal signal, List<T> rows, Function<List<T>, Message> request)
      throws IOException, InterruptedException {
    for (List<T> batch : Lists.partition(rows, REQUEST_ITEMS)) {
      export(signal, request.apply(batch));
    }
  }

  private void export(Signal signal, Message request) throws IOException, InterruptedException {
    target.sendUntilAcknowledged(signal, request.toByteArray());
  }
}

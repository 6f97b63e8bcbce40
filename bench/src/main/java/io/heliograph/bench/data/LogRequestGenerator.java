package io.heliograph.bench.data;

import io.heliograph.demo.simulation.RandomValues;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.ResourceLogs;
import io.opentelemetry.proto.logs.v1.ScopeLogs;
import io.opentelemetry.proto.logs.v1.SeverityNumber;
import java.io.IOException;
import java.util.List;

/** Generates the fleet's log records, most with a trace context. Confined to one thread. */
final class LogRequestGenerator {

  private static final double TRACE_CONTEXT_PROBABILITY = 0.6;

  /** The messages that are logged; {@code %s} stands for an ID, {@code %d} for a number. */
  private static final List<String> TEMPLATES =
      List.of(
          "order %s accepted for account ACC-%d",
          "order %s rejected: margin of account ACC-%d is exceeded",
          "matched order %s against resting quantity %d",
          "quote of VOD.L updated by feed %s, latency %d us",
          "session %s authenticated after %d ms",
          "ledger entry %s booked, balance %d",
          "retrying statement %s, attempt %d, connection was reset by peer",
          "consumer of partition %s lags by %d messages",
          "cache of reference data refreshed, version %s, %d instruments",
          "circuit breaker of downstream %s half open after %d ms",
          "settlement batch %s completed with %d instructions",
          "garbage collection %s paused for %d ms");

  private final RandomValues random;
  private final List<Pod> fleet;
  private final PodBatches<LogRecord> batches;

  LogRequestGenerator(RandomValues random, List<Pod> fleet, int batchItems, RequestSink sink) {
    this.random = random;
    this.fleet = fleet;
    this.batches = new PodBatches<>(batchItems, LogRequestGenerator::request, sink);
  }

  /** Generates a record at {@code timeUnixNanos}, and sends the batch if it is full. */
  void logRecord(long timeUnixNanos) throws IOException {
    Pod pod = random.of(fleet);
    String text = String.format(random.of(TEMPLATES), random.hex(10), random.below(100_000));
    LogRecord.Builder logRecord =
        LogRecord.newBuilder()
            .setTimeUnixNano(timeUnixNanos)
            .setObservedTimeUnixNano(timeUnixNanos + 50_000)
            .setBody(AnyValue.newBuilder().setStringValue(text))
            .addAttributes(Attributes.of("thread.name", "worker-" + random.below(32)))
            .addAttributes(Attributes.of("code.function.name", "io.trading.Service.handle"))
            .addAttributes(Attributes.of("code.line.number", 40 + random.below(400)))
            .addAttributes(Attributes.of("trading.account", "ACC-" + random.below(5_000)));
    severity(logRecord);
    if (random.chance(TRACE_CONTEXT_PROBABILITY)) {
      logRecord
          .setTraceId(RandomIds.traceId(random))
          .setSpanId(RandomIds.spanId(random))
          .setFlags(1);
    }
    batches.add(pod, logRecord.build());
  }

  private void severity(LogRecord.Builder logRecord) {
    double draw = random.fraction();
    if (draw < 0.02) {
      logRecord.setSeverityNumber(SeverityNumber.SEVERITY_NUMBER_ERROR).setSeverityText("ERROR");
    } else if (draw < 0.08) {
      logRecord.setSeverityNumber(SeverityNumber.SEVERITY_NUMBER_WARN).setSeverityText("WARN");
    } else {
      logRecord.setSeverityNumber(SeverityNumber.SEVERITY_NUMBER_INFO).setSeverityText("INFO");
    }
  }

  /** Sends the pending batches. */
  void finish() throws IOException {
    batches.finish();
  }

  private static ExportLogsServiceRequest request(Pod pod, List<LogRecord> records) {
    return ExportLogsServiceRequest.newBuilder()
        .addResourceLogs(
            ResourceLogs.newBuilder()
                .setResource(pod.resource())
                .addScopeLogs(
                    ScopeLogs.newBuilder().setScope(pod.scope()).addAllLogRecords(records)))
        .build();
  }
}

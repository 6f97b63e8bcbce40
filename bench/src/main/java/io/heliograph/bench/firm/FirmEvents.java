package io.heliograph.bench.firm;

import io.heliograph.demo.fleet.Environment;
import io.heliograph.demo.fleet.FleetSimulation;
import io.heliograph.demo.fleet.FleetSpan;
import io.heliograph.demo.fleet.Pod;
import io.heliograph.demo.fleet.Service;
import io.heliograph.demo.fleet.otlp.RequestWriter;
import io.heliograph.wire.OtlpTag;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Encodes the log records and spans that a simulated fleet lacks: many streams, patterns and
 * exceptions, large items, and the runs of jobs. Confined to one thread.
 */
final class FirmEvents {
  private static final int SEVERITY_INFO = 9;
  private static final int SEVERITY_ERROR = 17;
  private static final int KIND_INTERNAL = 1;
  private static final int LARGE_BYTES = 64_000;
  private static final long RUN_NANOS = Duration.ofSeconds(1).toNanos();

  private final RequestWriter out = new RequestWriter();
  private final FleetSimulation simulation;
  private final FirmSize size;
  private final SplittableRandom random;
  private long recordCount;
  private long spanCount;

  FirmEvents(FleetSimulation simulation, FirmSize size) {
    this.simulation = simulation;
    this.size = size;
    this.random = new SplittableRandom(simulation.fleet().shape().seed());
  }

  static String jobName(int index) {
    return "settle " + word(index);
  }

  /** A word without digits, which patterns and error groups would replace with a placeholder. */
  private static String word(int index) {
    StringBuilder word = new StringBuilder();
    for (int rest = index; word.length() < 6; rest /= 50) {
      word.append("gklmnprstv".charAt(rest % 10)).append("aeiou".charAt(rest / 10 % 5));
    }
    return word.toString();
  }

  byte[] logs(Turn turn) {
    List<Pod> pods = simulation.pods();
    turn.of(size.count(Dimension.LOG_STREAMS))
        .forEach(
            i -> writeRecord(pods.get(i % pods.size()), i / pods.size(), "checkpoint written", ""));
    turn.of(size.count(Dimension.LOG_PATTERNS))
        .forEach(i ->
            writeRecord(
                pods.get(i % pods.size()),
                0,
                "%1$s %1$sed %1$sing took %2$d ms".formatted(word(i), random.nextInt(500)),
                ""));
    turn.of(size.count(Dimension.ERROR_GROUPS))
        .forEach(i ->
            writeRecord(
                pods.get(i * 7 % pods.size()),
                0,
                "retrying",
                "com.example.No" + word(i) + "Exception"));
    for (int i = largeCount(); i > 0; i--) {
      writeRecord(pods.getFirst(), 0, "payload " + largeText(), "");
    }
    return out.finish();
  }

  private void writeRecord(Pod pod, int container, String body, String exceptionType) {
    recordCount++;
    out.resource(
        () -> {
          out.describeService(pod);
          out.describe("k8s.container.name", word(container));
        },
        () -> {
          out.wire
              .begin(OtlpTag.ScopeItems.ITEMS)
              .fixed64(
                  OtlpTag.LogRecord.TIME_UNIX_NANO,
                  simulation.nowUnixNanos() - 1 - recordCount % RUN_NANOS)
              .varint(
                  OtlpTag.LogRecord.SEVERITY_NUMBER,
                  exceptionType.isEmpty() ? SEVERITY_INFO : SEVERITY_ERROR);
          out.wire.begin(OtlpTag.LogRecord.BODY).string(OtlpTag.AnyValue.STRING_VALUE, body).end();
          if (!exceptionType.isEmpty()) {
            out.exception(
                OtlpTag.LogRecord.ATTRIBUTES,
                new FleetSpan.Failure(exceptionType, "not found"),
                pod.service());
          }
          out.wire.end();
        });
  }

  /** Job N runs in minute N of each hour, modulo 60. */
  byte[] spans() {
    List<Service> services = simulation.fleet().services();
    Duration start = Duration.ofNanos(simulation.nowUnixNanos() - 2 * RUN_NANOS);
    if (start.toSecondsPart() < FleetSimulation.INTERVAL.toSeconds()) {
      new Turn(start.toMinutesPart(), 60)
          .of(size.count(Dimension.JOBS))
          .forEach(
              i -> writeRun(services.get(i % services.size()), jobName(i), start.toNanos(), ""));
    }
    for (int i = largeCount(); i > 0; i--) {
      writeRun(services.getLast(), "import", start.toNanos(), largeText());
    }
    return out.finish();
  }

  private void writeRun(Service service, String name, long startUnixNanos, String payload) {
    spanCount++;
    Pod pod =
        simulation.pods().stream()
            .filter(
                one -> one.service().equals(service) && one.environment() == Environment.PRODUCTION)
            .findFirst()
            .orElseThrow();
    out.resource(
        () -> out.describeService(pod),
        () -> {
          out.wire.begin(OtlpTag.ScopeItems.ITEMS);
          out.id(OtlpTag.Span.TRACE_ID, random.nextLong(), random.nextLong());
          out.id(OtlpTag.Span.SPAN_ID, random.nextLong());
          out.wire
              .string(OtlpTag.Span.NAME, name)
              .varint(OtlpTag.Span.KIND, KIND_INTERNAL)
              .fixed64(OtlpTag.Span.START_TIME_UNIX_NANO, startUnixNanos)
              .fixed64(OtlpTag.Span.END_TIME_UNIX_NANO, startUnixNanos + RUN_NANOS);
          out.attribute(OtlpTag.Span.ATTRIBUTES, "app.payload", payload);
          out.wire.end();
        });
  }

  /** The number of large items in an interval, rounded up or down at random. */
  private int largeCount() {
    double spans =
        simulation.fleet().shape().spansPerSecond() * (double) FleetSimulation.INTERVAL.toSeconds();
    return (int) (spans * size.count(Dimension.LARGE_ITEMS) / 1e6 + random.nextDouble());
  }

  private String largeText() {
    StringBuilder text = new StringBuilder();
    while (text.length() < LARGE_BYTES) {
      text.append(word(random.nextInt(500))).append('=').append(random.nextInt(10_000)).append(' ');
    }
    return text.toString();
  }

  long recordCount() {
    return recordCount;
  }

  long spanCount() {
    return spanCount;
  }
}

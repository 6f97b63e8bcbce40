package io.heliograph.analysis.state;

import static io.heliograph.analysis.state.WorkSteps.MINUTE;
import static io.opentelemetry.proto.trace.v1.Span.SpanKind.SPAN_KIND_CONSUMER;
import static io.opentelemetry.proto.trace.v1.Span.SpanKind.SPAN_KIND_INTERNAL;
import static io.opentelemetry.proto.trace.v1.Span.SpanKind.SPAN_KIND_SERVER;

import com.google.protobuf.ByteString;
import io.heliograph.api.v1.SubjectState.State;
import io.heliograph.query.Telemetry;
import io.opentelemetry.proto.trace.v1.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** The spans of a random service around a time, and the truth about its fault. */
final class SimulatedService {

  enum Kind {
    SERVER,
    CONSUMER,
    STREAMS,
    JOB,
    /** A healthy server with a job that may have a fault. */
    SERVER_WITH_JOB
  }

  enum Fault {
    NONE,
    ALL_FAIL,
    SOME_FAIL,
    SOME_TIME_OUT,
    SLOW,
    STOPS
  }

  static final long OBSERVED = 10 * MINUTE;

  final List<Span> spans = new ArrayList<>();
  private final SplittableRandom random;
  private final Kind kind;
  private final Fault fault;
  private final long interval;
  private final boolean hasProbes;
  private final long onset;

  /** The ends of the work that the fault may affect. */
  private final List<Long> affected = new ArrayList<>();

  /**
   * @param interval the mean time between two pieces of work
   * @param observedFrom the fault begins long before, or shortly after
   */
  SimulatedService(
      SplittableRandom random, Kind kind, Fault fault, long interval, long observedFrom) {
    this.random = random;
    this.kind = kind;
    this.fault = kind == Kind.STREAMS && fault == Fault.SLOW ? Fault.NONE : fault;
    this.interval = interval;
    this.hasProbes = random.nextBoolean();
    long longest =
        fault == Fault.STOPS && !isJob() ? 30 * MINUTE : Math.min(12 * 60 * MINUTE, 500 * interval);
    this.onset = observedFrom + 3 * MINUTE - random.nextLong(longest + 3 * MINUTE);
    long start = onset - Math.max(Math.min(15 * MINUTE, 18_000 * interval), 150 * interval);
    long end = observedFrom + OBSERVED;
    for (long time = start;
        time < end;
        time += isJob() ? interval : Math.round(interval * random.nextExponential())) {
      work(time + (isJob() ? random.nextLong(interval / 50) : 0));
    }
    long recently = Math.max(start, observedFrom - 30 * MINUTE);
    for (long time = recently; time < end; time += MINUTE / 6) {
      if (hasProbes) {
        spans.add(
            span(SPAN_KIND_SERVER, "GET", time, 1e6, false)
                .addAttributes(Telemetry.text("url.path", "/healthz"))
                .build());
        spans.add(
            span(SPAN_KIND_INTERNAL, "Cache.refresh", time, time < observedFrom ? 3e6 : 9e7, false)
                .build());
      }
      if (kind == Kind.CONSUMER) {
        poll(time, 9e9, 0);
      }
      for (int i = 0; kind == Kind.SERVER_WITH_JOB && i < 5; i++) {
        spans.add(span(SPAN_KIND_SERVER, "GET /cart", time + i * MINUTE / 30, 2e7, false).build());
      }
    }
  }

  private boolean isJob() {
    return kind == Kind.JOB || kind == Kind.SERVER_WITH_JOB;
  }

  private void work(long time) {
    Fault now = time < onset ? Fault.NONE : fault;
    if (now == Fault.STOPS) {
      return;
    }
    boolean isHit =
        now == Fault.ALL_FAIL
            || ((now == Fault.SOME_FAIL || now == Fault.SOME_TIME_OUT)
                && random.nextDouble() < 0.3);
    double nanos =
        isHit
            ? now == Fault.SOME_TIME_OUT ? 9e10 : 1e6
            : (kind == Kind.STREAMS ? 2e11 : isJob() ? 5e8 : 2e7)
                * (now == Fault.SLOW ? 5 : 1)
                * Math.exp(0.3 * random.nextGaussian());
    boolean isError = isHit || (!isJob() && random.nextDouble() < 0.001);
    Span.SpanKind spanKind =
        isJob()
            ? SPAN_KIND_INTERNAL
            : kind == Kind.CONSUMER ? SPAN_KIND_CONSUMER : SPAN_KIND_SERVER;
    spans.add(span(spanKind, "serve", time, nanos, isError).build());
    if (kind == Kind.CONSUMER) {
      poll(time, random.nextDouble(1e6, 9e9), 1);
    }
    if (now != Fault.NONE && (isHit || now == Fault.SLOW)) {
      affected.add(time + (long) nanos);
    }
  }

  private void poll(long time, double nanos, int messages) {
    Span.Builder span = span(SPAN_KIND_CONSUMER, "orders", time, nanos, false);
    span.addAttributes(Telemetry.text("messaging.operation.type", "receive"))
        .addAttributesBuilder()
        .setKey("messaging.batch.message_count")
        .getValueBuilder()
        .setIntValue(messages);
    spans.add(span.build());
  }

  private Span.Builder span(
      Span.SpanKind spanKind, String name, long start, double nanos, boolean isError) {
    byte[] id = new byte[16];
    random.nextBytes(id);
    Span.Builder span =
        Span.newBuilder()
            .setTraceId(ByteString.copyFrom(id))
            .setSpanId(ByteString.copyFrom(id, 0, 8))
            .setName(name)
            .setKind(spanKind)
            .setStartTimeUnixNano(start)
            .setEndTimeUnixNano(start + (long) nanos);
    span.getStatusBuilder().setCodeValue(isError ? 2 : 0);
    return span;
  }

  boolean isHealthy(long time) {
    return fault == Fault.NONE || time <= onset;
  }

  /** The state that the fault must cause, once there is enough evidence of it. */
  Optional<State> required(long time) {
    long bad = affected.stream().filter(end -> end < time - MINUTE).count();
    long needed = isJob() && (fault == Fault.ALL_FAIL || fault == Fault.SLOW) ? 5 : 30;
    long pause = time - onset - (kind == Kind.STREAMS ? 20 * MINUTE : 0);
    return switch (fault) {
      case NONE -> Optional.empty();
      case STOPS ->
          Optional.of(State.STATE_SILENT)
              .filter(_ -> pause > 4 * MINUTE + (isJob() ? 2.5 : 100) * interval);
      case SLOW -> Optional.of(State.STATE_SLOW).filter(_ -> bad >= needed);
      case ALL_FAIL, SOME_FAIL, SOME_TIME_OUT ->
          Optional.of(State.STATE_FAILING).filter(_ -> bad >= needed);
    };
  }

  String describe(long time) {
    return "%s, %.3g a minute, %s since %d min%s"
        .formatted(
            kind,
            (double) MINUTE / interval,
            fault,
            (time - onset) / MINUTE,
            hasProbes ? ", with probes" : "");
  }
}

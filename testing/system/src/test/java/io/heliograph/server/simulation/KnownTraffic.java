package io.heliograph.server.simulation;

import static io.heliograph.testkit.otlp.OtlpValues.attribute;
import static io.heliograph.testkit.otlp.OtlpValues.text;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.heliograph.base.time.UnixNanos;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import io.opentelemetry.proto.trace.v1.Status.StatusCode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Random requests in which {@code gateway} calls {@code ledger}, and their telemetry. The requests
 * are the truth: they are counted without looking at a span. In one outage, the ledger fails all
 * its open requests at the same instant, so a rule's window has either all of them or none.
 * Immutable.
 */
final class KnownTraffic {

  static final int MINUTES = 6;
  static final String EXCEPTION = "java.sql.SQLException";
  static final String JOB_EXCEPTION = "java.io.IOException";

  private static final int TRACES_PER_MINUTE = 48;
  private static final int OUTAGE_MINUTE = 3;

  /** Some are on each side of the thresholds, and in the thresholds' histogram bucket. */
  private static final List<Integer> MILLIS =
      List.of(20, 90, 260, 270, 283, 284, 299, 300, 301, 330, 500, 700);

  /** A process that sends telemetry. */
  enum Sender {
    GATEWAY("gateway"),
    PROXY("ledger"),
    LEDGER("ledger"),
    JOB("settlement");

    final String service;

    Sender(String service) {
      this.service = service;
    }
  }

  /** The service in which a request fails. A failure of the ledger also fails the gateway. */
  enum Failure {
    NONE,
    GATEWAY,
    LEDGER
  }

  /**
   * Equal requests, of which one trace is kept.
   *
   * @param end of the ledger's span
   * @param millis the duration of the ledger's outermost span
   */
  record Requests(int count, Instant end, int millis, Failure failure) {
    boolean failsInLedger() {
      return failure == Failure.LEDGER;
    }

    boolean failsInGateway() {
      return failure != Failure.NONE;
    }
  }

  /** A span or a log record, and the time from which it can be exported. */
  record Emitted(Sender sender, Instant time, Message item) {}

  final Instant start;
  final Instant outage;
  private final Set<Hazard> hazards;
  private final SplittableRandom random;
  private final List<Requests> requests = new ArrayList<>();
  private final Set<ByteString> failedTraces = new HashSet<>();
  private final List<Emitted> emitted = new ArrayList<>();

  /**
   * @param start a full minute
   */
  KnownTraffic(Instant start, Set<Hazard> hazards, SplittableRandom random) {
    this.start = start;
    this.hazards = hazards;
    this.random = random;
    outage = timeIn(OUTAGE_MINUTE);
    for (int trace = 0; trace < MINUTES * TRACES_PER_MINUTE; trace++) {
      add(timeIn(trace % MINUTES), random.nextInt(12) == 0 ? Failure.GATEWAY : Failure.NONE);
    }
    for (int failed = random.nextInt(20, 40); failed > 0; failed--) {
      add(outage, Failure.LEDGER);
    }
    Span.Builder job = span(id(16), ByteString.EMPTY, "settle", SpanKind.SPAN_KIND_INTERNAL);
    emit(Sender.JOB, throwing(job, JOB_EXCEPTION), outage, Duration.ofHours(3).toMillis());
  }

  long count(Predicate<Requests> isCounted) {
    return requests.stream().filter(isCounted).mapToLong(Requests::count).sum();
  }

  long count(Instant from, Instant to, Predicate<Requests> isCounted) {
    return count(isCounted.and(one -> !one.end.isBefore(from) && one.end.isBefore(to)));
  }

  List<Long> perMinute(Predicate<Requests> isCounted) {
    return IntStream.range(0, MINUTES)
        .mapToObj(minute -> count(minute(minute), minute(minute + 1), isCounted))
        .toList();
  }

  Instant minute(int number) {
    return start.plus(Duration.ofMinutes(number));
  }

  int outageMinute() {
    return OUTAGE_MINUTE;
  }

  /** Whether an item belongs to a request that has failed in the outage. */
  boolean isOfOutage(Emitted one) {
    return switch (one.item) {
      case Span span -> one.sender != Sender.JOB && failedTraces.contains(span.getTraceId());
      default -> true;
    };
  }

  List<Emitted> emitted() {
    return List.copyOf(emitted);
  }

  /** Some figures count a span at its start and others at its end, so both are in one minute. */
  private Instant timeIn(int minute) {
    return minute(minute).plusMillis(random.nextInt(1_000, 59_000));
  }

  private void add(Instant end, Failure failure) {
    boolean isSampled =
        hazards.contains(Hazard.SAMPLED) || hazards.contains(Hazard.SAMPLED_AT_ROOT);
    // As a tail sampler does, this one keeps more of the failed requests.
    int count = isSampled ? 1 << random.nextInt(failure == Failure.NONE ? 5 : 2) : 1;
    Requests added = new Requests(count, end, MILLIS.get(random.nextInt(MILLIS.size())), failure);
    requests.add(added);
    emitTrace(added);
    for (int line = 0; added.failsInLedger() && line < count; line++) {
      LogRecord.Builder record =
          LogRecord.newBuilder()
              .setTimeUnixNano(UnixNanos.of(end))
              .setBody(text("rolled back"))
              .addAttributes(attribute("log.record.uid", text("line-" + emitted.size())));
      emitted.add(new Emitted(Sender.LEDGER, end, record.build()));
    }
  }

  private void emitTrace(Requests kept) {
    ByteString trace = id(16);
    Span.Builder root = span(trace, ByteString.EMPTY, "POST /orders", SpanKind.SPAN_KIND_SERVER);
    Span.Builder call = span(trace, root.getSpanId(), "POST", SpanKind.SPAN_KIND_CLIENT);
    Span.Builder proxy = span(trace, call.getSpanId(), "ingress", SpanKind.SPAN_KIND_SERVER);
    boolean isProxied = hazards.contains(Hazard.PROXIED);
    Span.Builder post =
        span(trace, (isProxied ? proxy : call).getSpanId(), "Post", SpanKind.SPAN_KIND_SERVER);
    stateWeight(kept.count, List.of(root, call, proxy, post));
    if (kept.failsInLedger()) {
      failedTraces.add(trace);
      throwing(post, EXCEPTION);
      List.of(call, proxy).forEach(KnownTraffic::fail);
    }
    if (kept.failsInGateway()) {
      fail(root);
    }
    emit(Sender.LEDGER, post, kept.end, isProxied ? kept.millis - 5 : kept.millis);
    if (isProxied) {
      emit(Sender.PROXY, proxy, kept.end, kept.millis);
    }
    emit(Sender.GATEWAY, call, kept.end.plusMillis(1), kept.millis + 2);
    emit(Sender.GATEWAY, root, kept.end.plusMillis(2), kept.millis + 4);
  }

  /**
   * @param spans the root first
   */
  private void stateWeight(int weight, List<Span.Builder> spans) {
    if (weight == 1) {
      return;
    }
    boolean canBeOnEach = hazards.contains(Hazard.SAMPLED);
    if (hazards.contains(Hazard.SAMPLED_AT_ROOT) && (!canBeOnEach || random.nextBoolean())) {
      spans
          .getFirst()
          .addAttributes(attribute("sampler.type", text("probabilistic")))
          .addAttributes(attribute("sampler.param", text(Double.toString(1.0 / weight))));
    } else if (random.nextBoolean()) {
      spans.forEach(span -> span.setTraceState("ot=th:" + Integer.toHexString(16 - 16 / weight)));
    } else {
      spans.forEach(span -> span.addAttributes(attribute("SampleRate", text("" + weight))));
    }
  }

  private Span.Builder span(ByteString trace, ByteString parent, String name, SpanKind kind) {
    return Span.newBuilder()
        .setTraceId(trace)
        .setSpanId(id(8))
        .setParentSpanId(parent)
        .setName(name)
        .setKind(kind);
  }

  private Span.Builder throwing(Span.Builder span, String type) {
    fail(span);
    span.addEventsBuilder()
        .setName("exception")
        .setTimeUnixNano(UnixNanos.of(outage))
        .addAttributes(attribute("exception.type", text(type)))
        .addAttributes(attribute("exception.message", text("deadlock")));
    return span;
  }

  private static void fail(Span.Builder span) {
    span.getStatusBuilder().setCode(StatusCode.STATUS_CODE_ERROR);
  }

  private void emit(Sender sender, Span.Builder span, Instant end, long millis) {
    span.setStartTimeUnixNano(UnixNanos.of(end.minusMillis(millis)))
        .setEndTimeUnixNano(UnixNanos.of(end));
    emitted.add(new Emitted(sender, end, span.build()));
  }

  private ByteString id(int length) {
    byte[] id = new byte[length];
    random.nextBytes(id);
    return ByteString.copyFrom(id);
  }
}

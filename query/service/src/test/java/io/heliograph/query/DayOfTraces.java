package io.heliograph.query;

import com.google.protobuf.ByteString;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Traces whose sizes, durations and attribute values have Pareto tails with the index 1.5. One in a
 * hundred fails, and during three bursts of 30 s all of them do.
 */
final class DayOfTraces {

  static final long START = Telemetry.START_UNIX_NANOS;
  static final long LENGTH = Duration.ofDays(1).toNanos();
  static final long BURST = Duration.ofSeconds(30).toNanos();
  static final List<Long> BURSTS =
      List.of(START + LENGTH / 7, START + LENGTH / 7 * 3, START + LENGTH / 7 * 6);

  private static final List<String> SERVICES =
      List.of("cart", "cart", "cart", "search", "search", "pay");

  private final SplittableRandom random;

  DayOfTraces(SplittableRandom random) {
    this.random = random;
  }

  ResourceSpans trace(long start) {
    boolean isInBurst = BURSTS.stream().anyMatch(burst -> start >= burst && start < burst + BURST);
    boolean fails = isInBurst || random.nextInt(100) == 0;
    ByteString traceId = id(16);
    ByteString rootId = id(8);
    long duration = (long) (1e7 * pareto());
    ScopeSpans.Builder spans = ScopeSpans.newBuilder();
    for (int span = (int) Math.min(300, pareto()); span >= 0; span--) {
      Span.Builder message =
          spans
              .addSpansBuilder()
              .setTraceId(traceId)
              .setSpanId(span == 0 ? rootId : id(8))
              .setParentSpanId(span == 0 ? ByteString.EMPTY : rootId)
              .setName(span == 0 ? "root" : "child" + (int) Math.min(6, pareto()))
              .setStartTimeUnixNano(start + 1_000L * span)
              .setEndTimeUnixNano(
                  start + 1_000L * span + (span == 0 ? duration : random.nextLong(1, duration)))
              .addAttributes(
                  KeyValue.newBuilder()
                      .setKey("size")
                      .setValue(AnyValue.newBuilder().setIntValue((long) (100 * pareto()))));
      if (fails && span <= 1) {
        message
            .getStatusBuilder()
            .setCode(Status.StatusCode.STATUS_CODE_ERROR)
            .setMessage(isInBurst ? "burst" : "");
      }
    }
    return ResourceSpans.newBuilder()
        .setResource(Telemetry.resource(SERVICES.get(random.nextInt(SERVICES.size()))))
        .addScopeSpans(spans)
        .build();
  }

  /** Traces at even intervals from a time on. */
  TracesData traces(long from, long intervalNanos, int count) {
    TracesData.Builder request = TracesData.newBuilder();
    for (int trace = 0; trace < count; trace++) {
      request.addResourceSpans(trace(from + trace * intervalNanos));
    }
    return request.build();
  }

  private double pareto() {
    return Math.pow(1 - random.nextDouble(), -1 / 1.5);
  }

  private ByteString id(int length) {
    byte[] id = new byte[length];
    random.nextBytes(id);
    return ByteString.copyFrom(id);
  }
}

package io.heliograph.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.heliograph.api.v1.CorrelationServiceGrpc.CorrelationServiceBlockingStub;
import io.heliograph.api.v1.GetChangesRequest;
import io.heliograph.api.v1.GetChangesResponse;
import io.heliograph.api.v1.OperationChange;
import io.heliograph.api.v1.SpanMetrics;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.api.v1.TraceSummary;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.Telemetry;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** For any request, counts and traces match those computed from a plain list of all spans. */
class ChangesRandomizedTest {

  private static final long SECOND = 1_000_000_000;
  private static final int ROUNDS = Rounds.of(4, 12);
  private static final int REQUESTS = 15;

  private final SplittableRandom random = Seeds.random("ChangesRandomizedTest");
  private final List<Sent> sent = new ArrayList<>();

  @TempDir private Path directory;

  /** A trace of one span. */
  private record Sent(String service, String pod, Span span) {

    boolean isIn(TimeRange range) {
      return span.getStartTimeUnixNano() >= range.getStartUnixNano()
          && span.getStartTimeUnixNano() < range.getEndUnixNano();
    }

    boolean isError() {
      return span.getStatus().getCode() == Status.StatusCode.STATUS_CODE_ERROR;
    }

    long duration() {
      return span.getEndTimeUnixNano() - span.getStartTimeUnixNano();
    }

    String traceId() {
      return String.format("%032x", span.getTraceId().asReadOnlyByteBuffer().getLong(8));
    }
  }

  @Test
  @Tag("slow")
  void spans_agreeWithTheList() {
    try (QueryFixture fixture = AnalysisFixture.server(directory)) {
      CorrelationServiceBlockingStub api = fixture.stub(CorrelationServiceBlockingStub.class);
      for (int round = 0; round < ROUNDS; round++) {
        fixture.send(Signal.TRACES, QueryFixture.TENANT, request());
        fixture.clock.advance(Duration.ofSeconds(random.nextInt(400)));
        fixture.tick();
        for (int i = 0; i < REQUESTS; i++) {
          GetChangesRequest request = question();
          check(request, api.getChanges(request));
        }
      }
    }
  }

  private TracesData request() {
    TracesData.Builder request = TracesData.newBuilder();
    for (int i = random.nextInt(1, 200); i > 0; i--) {
      Sent one =
          new Sent("service" + random.nextInt(3), "pod" + random.nextInt(2), span(sent.size() + 1));
      sent.add(one);
      request.addResourceSpans(
          ResourceSpans.newBuilder()
              .setResource(ChangeStory.pod(one.service, one.pod))
              .addScopeSpans(ScopeSpans.newBuilder().addSpans(one.span)));
    }
    return request.build();
  }

  private Span span(int number) {
    // Start times and durations are distinct, so lists have a unique order.
    long start = Telemetry.START_UNIX_NANOS + random.nextInt(100) * SECOND + number;
    return Span.newBuilder()
        .setTraceId(ByteString.fromHex(String.format("%032x", number)))
        .setSpanId(ByteString.fromHex(String.format("%016x", number)))
        .setName("operation" + random.nextInt(4))
        .setStartTimeUnixNano(start)
        .setEndTimeUnixNano(start + random.nextInt(1_000) * 10_000_000L + number)
        .setStatus(Status.newBuilder().setCodeValue(random.nextInt(5) == 0 ? 2 : 0))
        .build();
  }

  private TimeRange range() {
    long start = Telemetry.START_UNIX_NANOS + random.nextInt(60) * SECOND;
    return TimeRange.newBuilder()
        .setStartUnixNano(start)
        .setEndUnixNano(start + random.nextInt(1, 60) * SECOND)
        .build();
  }

  private GetChangesRequest question() {
    GetChangesRequest.Builder request =
        GetChangesRequest.newBuilder().setRange(range()).setLimit(random.nextInt(1, 30));
    if (random.nextBoolean()) {
      request.setBaseline(range());
    }
    if (random.nextBoolean()) {
      request.setService("service" + random.nextInt(4));
    }
    if (random.nextInt(3) == 0) {
      request.setOperation("operation" + random.nextInt(4));
    }
    if (random.nextInt(3) == 0) {
      request.addResource(Telemetry.text("k8s.pod.name", "pod" + random.nextInt(2)));
    }
    return request.build();
  }

  private void check(GetChangesRequest request, GetChangesResponse changes) {
    Predicate<Sent> isSelected =
        one ->
            (request.getService().isEmpty() || request.getService().equals(one.service))
                && (request.getOperation().isEmpty()
                    || request.getOperation().equals(one.span.getName()))
                && (request.getResourceCount() == 0
                    || request.getResource(0).getValue().getStringValue().equals(one.pod));
    List<Sent> now =
        sent.stream().filter(isSelected).filter(one -> one.isIn(request.getRange())).toList();
    List<Sent> before =
        sent.stream().filter(isSelected).filter(one -> one.isIn(changes.getBaseline())).toList();

    check(changes.getMetrics(), now);
    check(changes.getBaselineMetrics(), before);
    Map<String, List<Sent>> byName = byOperation(now);
    Map<String, List<Sent>> byNameBefore = byOperation(before);
    for (OperationChange operation : changes.getOperationsList()) {
      String name = operation.getService() + operation.getName();
      check(operation.getMetrics(), byName.getOrDefault(name, List.of()));
      check(operation.getBaselineMetrics(), byNameBefore.getOrDefault(name, List.of()));
    }
    byNameBefore.putAll(byName);
    assertThat(changes.getOperationsCount())
        .isEqualTo(Math.min(request.getLimit(), byNameBefore.size()));
    assertThat(traceIds(changes.getSlowestTracesList()))
        .isEqualTo(first(now, Sent::duration, request.getLimit()));
    assertThat(traceIds(changes.getFailedTracesList()))
        .isEqualTo(
            first(
                now.stream().filter(Sent::isError).toList(),
                one -> one.span.getStartTimeUnixNano(),
                request.getLimit()));
    assertThat(changes.getStatistics().getComplete()).isTrue();
  }

  private static void check(SpanMetrics metrics, List<Sent> spans) {
    assertThat(metrics.getSpanCount()).isEqualTo(spans.size());
    assertThat(metrics.getErrorCount()).isEqualTo(spans.stream().filter(Sent::isError).count());
    assertThat(metrics.getDurationNanos())
        .isEqualTo(spans.stream().mapToLong(Sent::duration).sum());
  }

  private static Map<String, List<Sent>> byOperation(List<Sent> spans) {
    return spans.stream().collect(Collectors.groupingBy(one -> one.service + one.span.getName()));
  }

  private static List<String> first(List<Sent> spans, Function<Sent, Long> key, int limit) {
    return spans.stream()
        .sorted(Comparator.comparing(key).reversed())
        .limit(limit)
        .map(Sent::traceId)
        .toList();
  }

  private static List<String> traceIds(List<TraceSummary> traces) {
    return traces.stream().map(TraceSummary::getTraceId).toList();
  }
}

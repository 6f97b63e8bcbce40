package io.heliograph.server.simulation;

import static io.heliograph.testkit.otlp.OtlpValues.attribute;
import static io.heliograph.testkit.otlp.OtlpValues.text;

import com.google.common.primitives.Longs;
import com.google.protobuf.ByteString;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.server.ProbeAlerts;
import io.heliograph.server.simulation.ServerOperations.Kill;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** The operations after which the leader writes metrics for the past. */
final class LateOperations {

  private LateOperations() {}

  /** A point arrives late. A rule must record it at its time, and an alert on that must notify. */
  record PointArrivesLate() implements Operation {
    /** A skip of the clock must not resolve the alert before it is sent. */
    private static final String RULES =
        """
        groups: [{name: late, interval: 1s, rules: [\
        {record: evaluated, expr: vector(time())}, \
        {record: recent, expr: \\'max_over_time(probe[10s])\\'}, \
        {alert: Late, expr: recent > 0, keep_firing_for: 1h}]}]\
        """;

    @Override
    public void apply(World world) {
      int number = ++world.alertsTriggered;
      try (OnCall documents = new OnCall(world, "late-" + number)) {
        documents.putReceiver();
        documents.put("rule-file", "{\"text\": \"%s\"}".formatted(RULES));
        evaluateAfter(world, documents, Duration.ZERO);
        Instant time = world.now().plusSeconds(10);
        evaluateAfter(world, documents, Duration.ofSeconds(80));
        evaluateAfter(world, documents, Duration.ZERO);

        documents.client().send(ProbeAlerts.trigger(number, time));
        // Each of the two rules pauses for 30 s between its repetitions.
        for (int round = 0; round < 3; round++) {
          evaluateAfter(world, documents, Duration.ofSeconds(round < 2 ? 25 : 0));
        }
        double recorded =
            documents.value("count_over_time(recent{number=`%d`}[1h])".formatted(number));
        Invariant.STORED_ONCE.require(recorded == 10, "10 evaluations have %s samples", recorded);
        Waits.until(
            Invariant.ALERT_NOTIFIED, "a late alert", () -> world.probes.isNotified(number));
      }
      world.runRounds(1);
    }

    private static void evaluateAfter(World world, OnCall documents, Duration time) {
      world.clock.skip(time);
      world.runRounds(1);
      double seconds = world.now().toEpochMilli() / 1e3;
      Waits.until("an evaluation", () -> documents.value("max(evaluated)") >= seconds);
    }
  }

  /** A new latency SLO must count the requests before it once, also across a kill. */
  record BackfillSlo() implements Operation {
    @Override
    public void apply(World world) throws Exception {
      int number = ++world.alertsTriggered;
      String service = "slow-" + number;
      String bad =
          "sum(increase(traces_spanmetrics_threshold_backfill_total{service=`%s`, outcome=`bad`}[1h]))"
              .formatted(service);
      try (OnCall documents = new OnCall(world, service)) {
        documents.client().send(requests(service, world.now(), List.of(290, 301, 400)));
        world.runRounds(3);
        documents.put(
            "slo",
            """
            {"title": "Fast", "service": "%s", "targetPercent": 99, "alertsPaused": true, \
            "requests": {"latencyThresholdNanos": "300000000"}}\
            """
                .formatted(service));
        Waits.until(
            "the backfill of an SLO",
            () -> {
              world.runRounds(1);
              return documents.value(bad) >= 2;
            });

        new Kill().apply(world);
        world.runRounds(2);
        double counted = documents.value(bad);
        Invariant.STORED_ONCE.require(counted == 2, "2 slow requests count as %s", counted);
      }
    }

    private static ExportTraceServiceRequest requests(
        String service, Instant end, List<Integer> durationsMillis) {
      ExportTraceServiceRequest.Builder request = ExportTraceServiceRequest.newBuilder();
      ResourceSpans.Builder resource = request.addResourceSpansBuilder();
      resource.getResourceBuilder().addAttributes(attribute("service.name", text(service)));
      ScopeSpans.Builder spans = resource.addScopeSpansBuilder();
      for (int millis : durationsMillis) {
        long start = UnixNanos.of(end.minusMillis(millis));
        ByteString id = ByteString.copyFrom(Longs.toByteArray(start));
        spans
            .addSpansBuilder()
            .setTraceId(id.concat(id))
            .setSpanId(id)
            .setName("GET /")
            .setKind(Span.SpanKind.SPAN_KIND_SERVER)
            .setStartTimeUnixNano(start)
            .setEndTimeUnixNano(UnixNanos.of(end));
      }
      return request.build();
    }
  }
}

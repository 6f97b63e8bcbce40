package io.heliograph.analysis.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import io.heliograph.analysis.AnalysisFixture;
import io.heliograph.api.v1.DetectedSignal;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentFinding;
import io.heliograph.api.v1.ListStatesRequest;
import io.heliograph.api.v1.ListStatesRequest.Subjects;
import io.heliograph.api.v1.StateServiceGrpc;
import io.heliograph.api.v1.SubjectState;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.ShardedFixture;
import io.heliograph.query.Telemetry;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The service checkout has 30 requests per minute in production and 60 in staging, in two shards.
 */
@Tag("slow")
class EnvironmentsTest {

  private static final long MINUTE = 60_000_000_000L;
  private static final long START = Telemetry.START_UNIX_NANOS;

  private ShardedFixture cluster;
  private int traces;

  @BeforeEach
  void start(@TempDir Path directory) {
    cluster = AnalysisFixture.cluster(directory, 2);
    cluster.advance(Duration.ofMinutes(20));
    cluster.front().server.detection.now = Instant.EPOCH.plusNanos(START + 20 * MINUTE);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private void send(String environment, int minutes, int failingFrom) {
    send("", environment, 0, minutes, failingFrom);
  }

  private void send(String namespace, String environment, int from, int minutes, int failingFrom) {
    send(
        namespace,
        environment,
        from,
        minutes,
        failingFrom,
        environment.equals("staging") ? 60 : 30);
  }

  private void send(
      String namespace, String environment, int from, int minutes, int failingFrom, int perMinute) {
    TracesData.Builder data = TracesData.newBuilder();
    var spans =
        data.addResourceSpansBuilder()
            .setResource(
                Telemetry.resource("checkout").toBuilder()
                    .addAttributes(Telemetry.text("service.namespace", namespace))
                    .addAttributes(Telemetry.text("deployment.environment.name", environment)))
            .addScopeSpansBuilder();
    for (int i = perMinute * from; i < perMinute * minutes; i++) {
      long start = START + i * MINUTE / perMinute;
      spans
          .addSpansBuilder()
          .setTraceId(Telemetry.traceId(++traces))
          .setSpanId(ByteString.copyFromUtf8("12345678"))
          .setName("pay")
          .setKind(Span.SpanKind.SPAN_KIND_SERVER)
          .setStartTimeUnixNano(start)
          .setEndTimeUnixNano(start + 1_000)
          .getStatusBuilder()
          .setCodeValue(i >= perMinute * failingFrom ? 2 : 0);
    }
    cluster.send(perMinute / 60 % 2, Signal.TRACES, QueryFixture.TENANT, data.build());
    cluster.tick();
  }

  private void find(DetectedSignal signal) {
    cluster
        .front()
        .server
        .detection
        .put(
            Incident.newBuilder()
                .setId("found")
                .setStartUnixNano(START + 16 * MINUTE)
                .addFindings(
                    IncidentFinding.newBuilder()
                        .setService("checkout")
                        .setOperation("pay")
                        .setKind(Span.SpanKind.SPAN_KIND_SERVER)
                        .setSignal(signal))
                .build());
  }

  private String state(Subjects subjects, String environment) {
    SubjectState state =
        Iterables.getOnlyElement(
            cluster
                .front()
                .stub(StateServiceGrpc.StateServiceBlockingStub.class)
                .listStates(
                    ListStatesRequest.newBuilder()
                        .setSubjects(subjects)
                        .setEnvironment(environment)
                        .build())
                .getStatesList());
    return "%s %s %s".formatted(state.getState(), state.getIncidentIdsList(), state.getReason());
  }

  @ParameterizedTest
  @EnumSource(names = {"SUBJECTS_SERVICES", "SUBJECTS_OPERATIONS"})
  void errors_in_staging_leave_production_normal(Subjects subjects) {
    send("production", 20, 20);
    send("staging", 20, 16);
    find(DetectedSignal.DETECTED_SIGNAL_ERRORS);

    assertThat(state(subjects, "production")).startsWith("STATE_NORMAL []");
    assertThat(state(subjects, "staging")).startsWith("STATE_FAILING [found]");
    assertThat(state(Subjects.SUBJECTS_SERVICES, "")).startsWith("STATE_FAILING [found] staging: ");
  }

  @Test
  void staging_does_not_hide_that_production_has_stopped() {
    send("production", 16, 20);
    send("staging", 20, 20);
    find(DetectedSignal.DETECTED_SIGNAL_TRAFFIC);

    assertThat(state(Subjects.SUBJECTS_SERVICES, ""))
        .startsWith("STATE_SILENT [found] production: ");
    assertThat(state(Subjects.SUBJECTS_SERVICES, "staging")).startsWith("STATE_NORMAL []");
  }

  private void advanceTo(int minute) {
    cluster.advance(Duration.ofMinutes(minute - 20));
    cluster.front().server.detection.now = Instant.EPOCH.plusNanos(START + minute * MINUTE);
  }

  @ParameterizedTest
  @CsvSource({"20, 100", "240, 1600"})
  void production_stays_silent_for_a_day(int stop, int now) {
    advanceTo(now);
    send("production", stop, now);
    send("", "staging", now - 20, now, now);

    assertThat(state(Subjects.SUBJECTS_SERVICES, "")).startsWith("STATE_SILENT [] production: ");
  }

  @ParameterizedTest
  @CsvSource({
    // The environment that stops; the namespace, environment and first minute of the one that runs
    "'', '', production, 9, false",
    "'', shop, production, 9, false",
    "production, shop, production, 9, false",
    "'', '', production, 0, true",
    "production, shop, production, 0, true",
    "production, '', staging, 9, true"
  })
  void service_that_gets_a_namespace_or_an_environment_is_not_silent(
      String stopped, String namespace, String environment, int from, boolean isSilent) {
    send(stopped, 10, 20);
    send(namespace, environment, from, 20, 20);

    assertThat(
            cluster
                .front()
                .stub(StateServiceGrpc.StateServiceBlockingStub.class)
                .listStates(ListStatesRequest.getDefaultInstance())
                .getStates(0)
                .getState())
        .isEqualTo(isSilent ? SubjectState.State.STATE_SILENT : SubjectState.State.STATE_NORMAL);
  }

  /** At minute 202, the 120 requests per minute of prod-us stop. */
  @ParameterizedTest
  @CsvSource({
    // The requests per minute of prod-eu before and after; the minute of the query
    "0, 120, 205, IDLE",
    "600, 720, 205, IDLE",
    "600, 720, 225, IDLE",
    "600, 720, 440, IDLE",
    "600, 600, 440, SILENT",
    "600, 1200, 205, SILENT"
  })
  void traffic_that_moves_to_another_environment_is_not_silent(
      int before, int after, int now, String state) {
    advanceTo(now);
    send("", "prod-us", 0, 202, now, 120);
    send("", "prod-eu", 160, 202, now, before);
    send("", "prod-eu", 202, Math.min(now, 225), now, after);

    assertThat(state(Subjects.SUBJECTS_SERVICES, "prod-us")).startsWith("STATE_" + state);
    if (now <= 225) {
      assertThat(state(Subjects.SUBJECTS_SERVICES, "").contains("SILENT"))
          .isEqualTo(state.equals("SILENT"));
    }
  }

  @Test
  void service_that_gets_a_namespace_keeps_its_baseline() {
    send("production", 16, 20);
    send("shop", "production", 16, 20, 16);

    assertThat(
            cluster
                .front()
                .stub(StateServiceGrpc.StateServiceBlockingStub.class)
                .listStates(ListStatesRequest.getDefaultInstance())
                .getStatesList())
        .singleElement()
        .satisfies(state -> {
          assertThat(state.getNode().getName()).isEqualTo("shop/checkout");
          assertThat(state.getState()).isEqualTo(SubjectState.State.STATE_FAILING);
          assertThat(state.getBaseline().getRequestsPerSecond()).isPositive();
          assertThat(state.getBaseline().getErrorRatio()).isZero();
        });
  }

  @ParameterizedTest
  @CsvSource({"2", "30", "40", "50", "90"})
  void weekly_job_that_failed_twice_is_not_normal(int hoursAgo) {
    int now = 12 * 24 * 60;
    advanceTo(now);
    TracesData.Builder data = TracesData.newBuilder();
    var spans =
        data.addResourceSpansBuilder()
            .setResource(Telemetry.resource("checkout"))
            .addScopeSpansBuilder();
    for (int hours : new int[] {hoursAgo + 7 * 24, hoursAgo}) {
      long start = START + (now - 60L * hours) * MINUTE;
      spans
          .addSpansBuilder()
          .setTraceId(Telemetry.traceId(++traces))
          .setSpanId(ByteString.copyFromUtf8("12345678"))
          .setName("Report.run")
          .setKind(Span.SpanKind.SPAN_KIND_INTERNAL)
          .setStartTimeUnixNano(start)
          .setEndTimeUnixNano(start + MINUTE / 60)
          .getStatusBuilder()
          .setCodeValue(2);
    }
    cluster.send(0, Signal.TRACES, QueryFixture.TENANT, data.build());
    send("", "", now - 10, now, now);

    assertThat(state(Subjects.SUBJECTS_SERVICES, ""))
        .isEqualTo("STATE_UNKNOWN [] the last 2 runs failed");
  }

  @Test
  void missing_spans_of_staging_leave_production_normal() {
    send("production", 20, 20);
    send("staging", 20, 20);
    cluster
        .front()
        .server
        .detection
        .put(
            Incident.newBuilder()
                .setId("found")
                .setEnvironment("staging")
                .setStartUnixNano(START + 16 * MINUTE)
                .addFindings(
                    IncidentFinding.newBuilder().setSignal(DetectedSignal.DETECTED_SIGNAL_TRAFFIC))
                .build());

    assertThat(state(Subjects.SUBJECTS_SERVICES, "staging")).contains("[found]");
    assertThat(state(Subjects.SUBJECTS_SERVICES, "production")).doesNotContain("[found]");
  }

  @Test
  void finding_that_no_work_explains_counts_in_all_environments() {
    send("production", 20, 20);
    send("staging", 20, 16);
    find(DetectedSignal.DETECTED_SIGNAL_DURATION);

    assertThat(state(Subjects.SUBJECTS_SERVICES, "production")).startsWith("STATE_SLOW [found]");
  }
}

package io.heliograph.analysis;

import static io.heliograph.analysis.ChangeStory.POINTS;
import static io.heliograph.analysis.ChangeStory.When.AFTER;
import static io.heliograph.analysis.ChangeStory.When.BEFORE;
import static io.heliograph.analysis.ChangeStory.pod;
import static io.heliograph.analysis.ChangeStory.request;
import static io.opentelemetry.proto.logs.v1.SeverityNumber.SEVERITY_NUMBER_ERROR;
import static io.opentelemetry.proto.logs.v1.SeverityNumber.SEVERITY_NUMBER_INFO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.heliograph.api.v1.CorrelationServiceGrpc.CorrelationServiceBlockingStub;
import io.heliograph.api.v1.CreateNoteRequest;
import io.heliograph.api.v1.FindRootCauseRequest;
import io.heliograph.api.v1.GetChangesRequest;
import io.heliograph.api.v1.GetChangesResponse;
import io.heliograph.api.v1.Note;
import io.heliograph.api.v1.NoteServiceGrpc.NoteServiceBlockingStub;
import io.heliograph.api.v1.OperationChange;
import io.heliograph.api.v1.PatternChange;
import io.heliograph.api.v1.SeriesChange;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.api.v1.TraceSummary;
import io.heliograph.query.Failures;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.Telemetry;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.ArrayValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.resource.v1.Resource;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each scenario uses its own tenant, so all run beside the other tenants' data. */
class ChangesTest {

  private static final Resource SHOP = pod("shop", "shop-1");

  @TempDir static Path directory;

  private static QueryFixture fixture;

  @BeforeAll
  static void open() {
    fixture = AnalysisFixture.server(directory);
  }

  @AfterEach
  void letTimeStand() {
    fixture.nanosPerLook.set(0);
  }

  @AfterAll
  static void close() {
    fixture.close();
  }

  private static List<String> names(GetChangesResponse changes) {
    return changes.getOperationsList().stream().map(OperationChange::getName).toList();
  }

  @Test
  void changes_haveTheNotesThatOverlapTheirRangeAndConcernTheirService(@TempDir Path own) {
    long start = Telemetry.START_UNIX_NANOS;
    try (QueryFixture server = AnalysisFixture.server(own)) {
      NoteServiceBlockingStub notes = server.stub(NoteServiceBlockingStub.class);
      CreateNoteRequest.Builder note = CreateNoteRequest.newBuilder().setStartUnixNano(start);
      notes.createNote(note.clone().setText("earlier").build());
      notes.createNote(note.clone().setText("long").setEndUnixNano(start + 100).build());
      note.setStartUnixNano(start + 20);
      notes.createNote(note.setText("ledger").setService("ledger").build());
      notes.createNote(note.setText("orders").setService("orders").build());
      GetChangesRequest request =
          GetChangesRequest.newBuilder()
              .setService("orders")
              .setRange(
                  TimeRange.newBuilder().setStartUnixNano(start + 15).setEndUnixNano(start + 200))
              .build();

      assertThat(
              server.stub(CorrelationServiceBlockingStub.class).getChanges(request).getNotesList())
          .extracting(Note::getText)
          .containsExactly("orders", "long");

      for (int i = 0; i < 21; i++) {
        notes.createNote(note.build());
      }
      assertThat(
              server
                  .stub(CorrelationServiceBlockingStub.class)
                  .getChanges(request)
                  .getOmittedNoteCount())
          .isEqualTo(3);
    }
  }

  @Test
  void changesAndRootCause_areIncomplete_ifNotesOfTheirRangeAreLost(@TempDir Path own) {
    long start = Telemetry.START_UNIX_NANOS;
    try (QueryFixture server = AnalysisFixture.server(own)) {
      server.gap(start, start + 100);
      TimeRange range =
          TimeRange.newBuilder().setStartUnixNano(start).setEndUnixNano(start + 200).build();
      CorrelationServiceBlockingStub api = server.stub(CorrelationServiceBlockingStub.class);
      GetChangesRequest changes =
          GetChangesRequest.newBuilder().setRange(range).setWithoutRootCause(true).build();
      FindRootCauseRequest cause = FindRootCauseRequest.newBuilder().setRange(range).build();

      assertThat(api.getChanges(changes).getStatistics().getWarningsList())
          .anyMatch(text -> text.startsWith("notes: "));
      assertThat(api.findRootCause(cause).getStatistics().getWarningsList())
          .anyMatch(text -> text.startsWith("notes: "));
    }
  }

  @Test
  void deploy_that_makes_errors_comes_first_and_few_calls_are_no_news() {
    GetChangesResponse changes =
        new ChangeStory(fixture, "deploy")
            .calls(BEFORE, SHOP, "place", 2_000, 2, 10)
            .calls(AFTER, SHOP, "place", 2_000, 100, 10)
            .calls(BEFORE, SHOP, "browse", 1_000, 10, 40)
            .calls(AFTER, SHOP, "browse", 1_100, 11, 40)
            .calls(BEFORE, SHOP, "rare", 3, 0, 10)
            .calls(AFTER, SHOP, "rare", 6, 1, 12)
            .calls(BEFORE, SHOP, "gone", 500, 0, 10)
            .changes(request().setLimit(4));

    // Regressions first, then traffic changes, then the operations that take the most time.
    assertThat(names(changes)).containsExactly("place", "gone", "browse", "rare");
    OperationChange place = changes.getOperations(0);
    assertThat(place.getMetrics().getSpanCount()).isEqualTo(2_000);
    assertThat(place.getMetrics().getErrorCount()).isEqualTo(100);
    assertThat(place.getBaselineMetrics().getErrorCount()).isEqualTo(2);
    assertThat(changes.getOperations(1).hasMetrics()).isFalse();
    assertThat(changes.getMetrics().getSpanCount()).isEqualTo(3_106);
    assertThat(changes.getMetrics().getErrorCount()).isEqualTo(112);
    assertThat(changes.getBaselineMetrics().getSpanCount()).isEqualTo(3_503);
    assertThat(changes.getFailedTracesList())
        .hasSize(4)
        .isSortedAccordingTo(Comparator.comparingLong(trace -> -trace.getStartUnixNano()))
        .allMatch(trace -> trace.getErrorCount() == 1);
    assertThat(changes.getSlowestTracesList())
        .extracting(TraceSummary::getRootOperation)
        .containsOnly("browse");
    assertThat(changes.getRange()).isEqualTo(request().getRange());
    assertThat(changes.getBaseline().getEndUnixNano()).isEqualTo(Telemetry.START_UNIX_NANOS);
    assertThat(changes.getStatistics().getComplete()).isTrue();
    assertThat(changes.getStatistics().getWarningsList()).isEmpty();
  }

  @Test
  void pod_that_goes_slow_is_named_and_its_siblings_are_not() {
    ChangeStory story = new ChangeStory(fixture, "slow");
    for (int i = 0; i < 5; i++) {
      Resource pod = pod("pricing", "pricing-" + i);
      boolean isSlow = i == 3;
      story
          .histogram(
              pod, "duration", point -> (isSlow && point >= POINTS ? 0.05 : 0.01) + noise(point))
          .gauge(pod, "heap", 0, 2 * POINTS, point -> 1e9 + 1e8 * (point % 10));
    }

    List<SeriesChange> series = story.changes(request()).getSeriesList();

    assertThat(series).hasSize(1);
    assertThat(series.getFirst().getMetric()).isEqualTo("duration");
    assertThat(series.getFirst().getResource()).isEqualTo(pod("pricing", "pricing-3"));
    assertThat(series.getFirst().getMean()).isCloseTo(0.05, within(0.002));
    assertThat(series.getFirst().getBaselineMean()).isCloseTo(0.01, within(0.002));
    assertThat(series.getFirst().getScore()).isGreaterThan(4);
  }

  private static double noise(int point) {
    return point * 7 % 5 * 1e-4;
  }

  /** New pods replace old ones, count from zero and are equally busy, so nothing has changed. */
  @Test
  void pods_that_were_replaced_are_compared_with_those_before() {
    ChangeStory story = new ChangeStory(fixture, "replaced");
    for (int i = 0; i < 4; i++) {
      Resource old = pod("risk", "old-" + i);
      Resource young = pod("risk", "young-" + i);
      boolean isHungry = i == 2;
      story
          .gauge(old, "memory", 0, POINTS, point -> 500 + point % 20)
          .gauge(young, "memory", POINTS, 2 * POINTS, point -> (isHungry ? 900 : 500) + point % 20)
          .counter(old, "requests", 0, POINTS, point -> 100_000 + 300 * point)
          .counter(young, "requests", POINTS, 2 * POINTS, point -> 300 * (point - POINTS));
    }

    List<SeriesChange> series = story.changes(request()).getSeriesList();

    assertThat(series).hasSize(1);
    assertThat(series.getFirst().getMetric()).isEqualTo("memory");
    assertThat(series.getFirst().getResource()).isEqualTo(pod("risk", "young-2"));
    assertThat(series.getFirst().getBaselineMean()).isCloseTo(509.5, within(1.0));
  }

  @Test
  void counters_are_compared_by_their_increase_whatever_they_are_at() {
    List<SeriesChange> series =
        new ChangeStory(fixture, "counters")
            // Begins again at 0 in the middle of each half.
            .counter(SHOP, "steady", 0, 2 * POINTS, point -> 30 * (point % (POINTS / 2)) + 30)
            .counter(
                SHOP,
                "faster",
                0,
                2 * POINTS,
                point -> point < POINTS ? 30 * point : 30 * POINTS + 90 * (point - POINTS))
            // New series have no baseline.
            .counter(SHOP, "failures", POINTS + 5, 2 * POINTS, point -> 15 * (point - POINTS))
            .counter(SHOP, "once", POINTS + 5, 2 * POINTS, point -> 1)
            .changes(request())
            .getSeriesList();

    assertThat(series).extracting(SeriesChange::getMetric).containsExactly("faster");
    assertThat(series.getFirst().getMean()).isCloseTo(6, within(0.1));
    assertThat(series.getFirst().getBaselineMean()).isCloseTo(2, within(0.1));
  }

  /** A restarted process reports the host's counters since boot with its own start time. */
  @Test
  void host_counters_do_not_jump_when_the_reporting_process_restarts() {
    ChangeStory story = new ChangeStory(fixture, "boot");
    for (String name : List.of("system.network.io", "process.network.io")) {
      story
          .counter(SHOP, name, 0, POINTS + 5, point -> 1e6 + 300 * point)
          .startedCounter(SHOP, name, POINTS + 7, 2 * POINTS, point -> 1e6 + 300 * point);
    }

    assertThat(story.changes(request()).getSeriesList())
        .extracting(SeriesChange::getMetric)
        .containsExactly("process.network.io");
  }

  /** A changed metric with many instances does not displace other metrics. */
  @Test
  void series_of_other_metrics_come_before_further_ones_of_the_same() {
    ChangeStory story = new ChangeStory(fixture, "metrics");
    for (int i = 0; i < 5; i++) {
      double height = 10 + i;
      story.gauge(
          pod("api", "api-" + i), "queue", 0, 2 * POINTS, point -> point < POINTS ? 1 : height);
    }
    story.gauge(SHOP, "threads", 0, 2 * POINTS, point -> point < POINTS ? 100 : 130);
    story.gauge(SHOP, "traces_spanmetrics_calls", 0, 2 * POINTS, point -> point < POINTS ? 1 : 9);

    assertThat(story.changes(request().setLimit(3)).getSeriesList())
        .extracting(SeriesChange::getMetric)
        .containsExactly("queue", "threads", "queue");
  }

  @Test
  void new_error_message_comes_before_what_is_more_frequent() {
    GetChangesResponse changes =
        new ChangeStory(fixture, "message")
            .records(BEFORE, SHOP, SEVERITY_NUMBER_INFO, "order %d accepted", 1_000)
            .records(AFTER, SHOP, SEVERITY_NUMBER_INFO, "order %d accepted", 1_100)
            .records(BEFORE, SHOP, SEVERITY_NUMBER_INFO, "cache of %d entries flushed", 100)
            .records(AFTER, SHOP, SEVERITY_NUMBER_INFO, "cache of %d entries flushed", 400)
            .records(BEFORE, SHOP, SEVERITY_NUMBER_ERROR, "connection %d lost", 50)
            .records(AFTER, SHOP, SEVERITY_NUMBER_ERROR, "connection %d lost", 55)
            .records(AFTER, SHOP, SEVERITY_NUMBER_ERROR, "ledger %d is read-only", 3)
            .changes(request());

    assertThat(changes.getPatternsList().stream().map(one -> one.getPattern().getTemplate()))
        .containsExactly("ledger <*> is read-only", "cache of <*> entries flushed");
    assertThat(changes.getPatternsList())
        .extracting(PatternChange::getBaselineCount)
        .containsExactly(0L, 100L);
    assertThat(changes.getPatterns(0).getPattern().getCount()).isEqualTo(3);
    assertThat(changes.getExamples().getEntriesList())
        .extracting(entry -> entry.getBody().getStringValue())
        .containsExactly("ledger 2 is read-only", "cache of 399 entries flushed");
  }

  @Test
  void changes_of_a_service_an_operation_or_a_resource_are_its_own() {
    Resource bankA = pod("bank", "bank-a");
    Resource bankB = pod("bank", "bank-b");
    ChangeStory story = new ChangeStory(fixture, "scope");
    for (Resource resource : List.of(pod("shop", "shop-a"), bankA, bankB)) {
      String pod = resource.getAttributes(0).getValue().getStringValue();
      story
          .calls(AFTER, resource, "pay", 10, 5, 10)
          .calls(AFTER, resource, "only " + pod, 1, 1, 10)
          .records(AFTER, resource, SEVERITY_NUMBER_ERROR, "news of " + pod, 1)
          .gauge(resource, pod, 0, 2 * POINTS, point -> point < POINTS ? 1 : 2);
    }

    GetChangesResponse ofService = story.changes(request().setService("bank"));
    assertThat(ofService.getMetrics().getSpanCount()).isEqualTo(22);
    assertThat(names(ofService)).containsExactlyInAnyOrder("pay", "only bank-a", "only bank-b");
    assertThat(ofService.getFailedTracesCount()).isEqualTo(10);
    assertThat(news(ofService)).containsExactlyInAnyOrder("bank-a", "bank-b");

    GetChangesResponse ofResource =
        story.changes(
            request().setService("bank").addResource(Telemetry.text("k8s.pod.name", "bank-b")));
    assertThat(ofResource.getMetrics().getSpanCount()).isEqualTo(11);
    assertThat(ofResource.getSlowestTracesCount()).isEqualTo(10);
    assertThat(news(ofResource)).containsExactly("bank-b");

    // With an operation but no service, the changes are those of the services that have it.
    GetChangesResponse ofOperation = story.changes(request().setOperation("only shop-a"));
    assertThat(names(ofOperation)).containsExactly("only shop-a");
    assertThat(ofOperation.getFailedTracesCount()).isOne();
    assertThat(news(ofOperation)).containsExactly("shop-a");
    assertThat(news(story.changes(request().setOperation("none")))).isEmpty();
  }

  /** The pods that log messages and series refer to. */
  private static List<String> news(GetChangesResponse changes) {
    List<String> pods =
        changes.getPatternsList().stream()
            .map(pattern -> pattern.getPattern().getTemplate().replace("news of ", ""))
            .toList();
    assertThat(changes.getSeriesList())
        .extracting(SeriesChange::getMetric)
        .containsExactlyInAnyOrderElementsOf(pods);
    return pods;
  }

  @Test
  void baseline_of_another_length_is_compared_by_time() {
    ChangeStory story =
        new ChangeStory(fixture, "lengths")
            .records(BEFORE, SHOP, SEVERITY_NUMBER_INFO, "tick %d", 1_000)
            .records(AFTER, SHOP, SEVERITY_NUMBER_INFO, "tick %d", 1_000);
    long second = 1_000_000_000;

    GetChangesResponse changes =
        story.changes(
            request()
                .setBaseline(
                    TimeRange.newBuilder()
                        .setStartUnixNano(Telemetry.START_UNIX_NANOS - 120 * second)
                        .setEndUnixNano(Telemetry.START_UNIX_NANOS - 60 * second)));

    assertThat(changes.getPatternsList()).isEmpty();
    assertThat(changes.getBaseline().getEndUnixNano())
        .isEqualTo(Telemetry.START_UNIX_NANOS - 60 * second);
  }

  @Test
  void parts_that_are_not_wanted_or_have_no_data_are_empty() {
    ChangeStory story =
        new ChangeStory(fixture, "parts")
            .calls(AFTER, SHOP, "place", 5, 5, 10)
            .records(AFTER, SHOP, SEVERITY_NUMBER_ERROR, "no", 1)
            .gauge(SHOP, "level", 0, 2 * POINTS, point -> point < POINTS ? 1 : 2);

    GetChangesResponse changes =
        story.changes(
            request().setWithoutTraces(true).setWithoutLogs(true).setWithoutMetrics(true));
    assertThat(changes.getOperationsCount()).isOne();
    assertThat(changes.getSlowestTracesList()).isEmpty();
    assertThat(changes.getFailedTracesList()).isEmpty();
    assertThat(changes.getPatternsList()).isEmpty();
    assertThat(changes.getExamples().getEntriesList()).isEmpty();
    assertThat(changes.getSeriesList()).isEmpty();

    GetChangesResponse all = story.changes(request());
    assertThat(all.getFailedTracesCount()).isEqualTo(5);
    assertThat(story.changes(request().setOnlyTraces(true)).toBuilder().clearStatistics().build())
        .isEqualTo(
            GetChangesResponse.newBuilder()
                .setRange(all.getRange())
                .addAllSlowestTraces(all.getSlowestTracesList())
                .addAllFailedTraces(all.getFailedTracesList())
                .build());

    GetChangesResponse nothing = new ChangeStory(fixture, "nobody").changes(request());
    assertThat(nothing.getMetrics().getSpanCount()).isZero();
    assertThat(nothing.getOperationsList()).isEmpty();
    assertThat(nothing.getStatistics().getComplete()).isTrue();
  }

  @Test
  void exhausted_budget_is_reported_for_each_part() {
    ChangeStory story =
        new ChangeStory(fixture, "budget")
            .calls(AFTER, SHOP, "place", 5, 5, 10)
            .records(AFTER, SHOP, SEVERITY_NUMBER_ERROR, "no", 1)
            .gauge(SHOP, "level", 0, 2 * POINTS, point -> point < POINTS ? 1 : 2);
    fixture.tick();
    fixture.nanosPerLook.set(QueryFixture.TIMEOUT.toNanos());

    GetChangesResponse changes = story.changes(request());

    assertThat(changes.getStatistics().getComplete()).isFalse();
    assertThat(
            changes.getStatistics().getWarningsList().stream()
                .map(warning -> warning.replaceFirst(": .*", "")))
        .contains("operations", "slowest traces", "failed traces", "log records", "series");
  }

  @Test
  void request_that_makes_no_sense_is_refused() {
    ChangeStory story = new ChangeStory(fixture, "refused");
    Failures.rejected(() -> story.changes(request().clearRange()), "range", "a start");
    Failures.rejected(
        () -> story.changes(request().setBaseline(TimeRange.newBuilder().setStartUnixNano(1))),
        "baseline",
        "a start");
    Failures.rejected(
        () ->
            story.changes(
                request().setRange(TimeRange.newBuilder().setStartUnixNano(2).setEndUnixNano(1))),
        "range",
        "start <= end");
    Failures.rejected(() -> story.changes(request().setLimit(101)), "limit", "1 to 100");
    Failures.rejected(
        () -> story.changes(request().addResource(KeyValue.newBuilder().setKey("a"))),
        "resource[0].value",
        "string, bool");
    Failures.rejected(
        () ->
            story.changes(
                request()
                    .addResource(Telemetry.text("a", "b"))
                    .addResource(
                        KeyValue.newBuilder()
                            .setKey("list")
                            .setValue(
                                AnyValue.newBuilder()
                                    .setArrayValue(ArrayValue.getDefaultInstance())))),
        "resource[1].value",
        "string, bool");
    assertThat(
            story
                .changes(
                    request()
                        .setRange(
                            TimeRange.newBuilder()
                                .setStartUnixNano(1)
                                .setEndUnixNano(Long.MAX_VALUE))
                        .addResource(Telemetry.text("x".repeat(10_000), "\0\uFFFF"))
                        .setService("\" OR 1=1"))
                .getOperationsList())
        .isEmpty();
  }
}

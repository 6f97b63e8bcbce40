package io.heliograph.analysis.state;

import static io.heliograph.analysis.state.Timeline.DAY;
import static io.heliograph.analysis.state.Timeline.HOUR;
import static io.heliograph.analysis.state.WorkSteps.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Maps;
import com.google.protobuf.ByteString;
import io.heliograph.analysis.AnalysisFixture;
import io.heliograph.analysis.schedule.Activity;
import io.heliograph.analysis.schedule.ActivityDocuments;
import io.heliograph.analysis.schedule.ActivityKey;
import io.heliograph.analysis.schedule.Period;
import io.heliograph.api.v1.DocumentServiceGrpc;
import io.heliograph.api.v1.Job;
import io.heliograph.api.v1.ListJobsRequest;
import io.heliograph.api.v1.ListStatesRequest;
import io.heliograph.api.v1.PutDocumentRequest;
import io.heliograph.api.v1.StateServiceGrpc;
import io.heliograph.api.v1.SubjectState;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.ServiceId;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.Telemetry;
import io.heliograph.query.call.Call;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.testkit.Seeds;
import io.heliograph.tracestore.catalogue.ServiceBatch;
import io.opentelemetry.proto.trace.v1.Status;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Jobs and pauses, judged from their spans alone. */
@Tag("slow")
class JobsTest {

  private static final long NOW = Telemetry.START_UNIX_NANOS;
  private static final int INTERNAL = 1;
  private static final int SERVER = 2;
  private static final int CLIENT = 3;
  private static final int CONSUMER = 5;

  private QueryFixture server;
  private int traces;

  @BeforeEach
  void open(@TempDir Path directory) {
    server = AnalysisFixture.server(directory);
  }

  @AfterEach
  void close() {
    server.close();
  }

  /** The times from {@code first} to {@code last} ago. */
  private static LongStream every(long interval, long first, long last) {
    return LongStream.iterate(NOW - first, time -> time <= NOW - last, time -> time + interval);
  }

  /** A {@code #} in the name stands for the number of the span. */
  private void send(String name, int kind, LongStream starts, long nanos, boolean isError) {
    TracesData.Builder data = TracesData.newBuilder();
    var spans =
        data.addResourceSpansBuilder()
            .setResource(Telemetry.resource("worker"))
            .addScopeSpansBuilder();
    starts.forEach(start ->
        spans
            .addSpansBuilder()
            .setTraceId(Telemetry.traceId(++traces))
            .setSpanId(ByteString.copyFromUtf8("12345678"))
            .addAllAttributes(
                kind == CLIENT
                    ? List.of(
                        Telemetry.text("db.system.name", "redis"),
                        Telemetry.text("db.query.text", name + " key"))
                    : List.of())
            .setName(name.replace("#", Integer.toString(traces)))
            .setKindValue(kind)
            .setStartTimeUnixNano(start)
            .setEndTimeUnixNano(start + nanos)
            .mergeStatus(Status.newBuilder().setCodeValue(isError ? 2 : 0).build()));
    server.send(Signal.TRACES, QueryFixture.TENANT, data.build());
    server.tick();
  }

  private void send(String name, int kind, LongStream starts, boolean isError) {
    send(name, kind, starts, MINUTE / 20, isError);
  }

  private String state(ListStatesRequest.Builder request) {
    SubjectState state =
        server
            .stub(StateServiceGrpc.StateServiceBlockingStub.class)
            .listStates(request.build())
            .getStates(0);
    return state.getState() + " " + state.getReason();
  }

  private List<String> notifiedOperations() {
    WorkStates states =
        new WorkStates(
            server.shards(),
            server.documents(),
            server::change,
            server.server.detection,
            new WorkHistories());
    try (SearchBudget budget = SearchBudget.unlimited(new MemoryBudget(64 << 20), () -> 0)) {
      Call call = new Call(TenantScope.all(QueryFixture.TENANT), budget);
      return states.abnormal(call, NOW).states().stream().map(SubjectState::getOperation).toList();
    }
  }

  private String state() {
    return state(ListStatesRequest.newBuilder());
  }

  @ParameterizedTest
  @ValueSource(ints = {INTERNAL, SERVER, CONSUMER})
  void job_beside_traffic_is_judged_by_itself_whatever_its_kind(int kind) {
    send("mail", CONSUMER, every(MINUTE / 10, HOUR, 0), false);
    send("invoices", kind, every(HOUR, 24 * HOUR + 20 * MINUTE, 5 * HOUR), false);
    assertThat(state()).contains("SILENT", "invoices");
    send("invoices", kind, every(HOUR, 4 * HOUR + 20 * MINUTE, 0), true);
    assertThat(state()).contains("FAILING", "invoices");
    assertThat(notifiedOperations()).containsExactly("invoices");
    send("invoices", kind, LongStream.of(NOW - 19 * MINUTE), false);
    assertThat(state()).contains("NORMAL");
  }

  @ParameterizedTest
  @ValueSource(ints = {INTERNAL, CONSUMER})
  void nightly_job_stays_overdue_despite_a_manual_run_and_then_fails(int kind) {
    send("report", kind, every(DAY, 20 * DAY + 3 * HOUR, 2 * DAY), false);
    send("report", kind, LongStream.of(NOW - 3 * DAY - 11 * HOUR), false);
    assertThat(state()).contains("SILENT");
    send("report", kind, every(DAY, DAY + 3 * HOUR, 0), true);
    assertThat(state()).contains("FAILING");
  }

  @Test
  void job_is_overdue_for_days_unless_it_was_renamed() {
    send("report", INTERNAL, every(DAY, 20 * DAY + 3 * HOUR, 5 * DAY), false);
    assertThat(state()).contains("SILENT");
    send("daily report", INTERNAL, every(DAY, 4 * DAY + 3 * HOUR, 0), false);
    assertThat(state()).contains("NORMAL");
  }

  @Test
  void failed_run_without_a_history_is_shown() {
    send("close", INTERNAL, LongStream.of(NOW - 5 * HOUR), true);
    assertThat(state()).isEqualTo("STATE_UNKNOWN the last run failed");
  }

  @ParameterizedTest
  @CsvSource({"0, SILENT", "30, IDLE"})
  void short_daily_break_is_no_silence(int minutes, String expected) {
    send(
        "order",
        SERVER,
        every(MINUTE / 2, 8 * DAY, 15 * MINUTE)
            .filter(time -> Math.floorMod(time - NOW + 15 * MINUTE, DAY) >= minutes * MINUTE),
        false);
    assertThat(state()).contains(expected);
  }

  @ParameterizedTest
  @CsvSource({"1, NORMAL", "500, SLOW"})
  void waiting_for_work_is_no_slowness_and_hides_none(long getMillis, String expected) {
    for (String command : List.of("GET", "BRPOP")) {
      send(command, CLIENT, every(MINUTE / 20, HOUR, 15 * MINUTE), 1_000_000, false);
      send(
          command,
          CLIENT,
          every(MINUTE / (command.equals("GET") ? 10 : 30), 15 * MINUTE, 0),
          (command.equals("GET") ? getMillis : 2_000) * 1_000_000,
          false);
    }
    assertThat(
            state(
                ListStatesRequest.newBuilder()
                    .setSubjects(ListStatesRequest.Subjects.SUBJECTS_DEPENDENCIES)))
        .contains(expected);
  }

  private void put(String kind, String name, String json) {
    PutDocumentRequest.Builder request =
        PutDocumentRequest.newBuilder().setJson(json.replace('\'', '"'));
    request.getKeyBuilder().setKind(kind).setName(name);
    var _ =
        server
            .stub(DocumentServiceGrpc.DocumentServiceBlockingStub.class)
            .putDocument(request.build());
  }

  private List<Job> jobs(String pattern) {
    String scope = ServiceScope.of(List.of("desk"), List.of(pattern)).encode();
    return server
        .stub(StateServiceGrpc.StateServiceBlockingStub.class, ServiceScope.HEADER, scope)
        .listJobs(ListJobsRequest.getDefaultInstance())
        .getJobsList();
  }

  @Test
  void scope_uses_the_history_despite_jobs_that_it_cannot_see() {
    put(
        "job-schedule",
        "close",
        "{'service': 'ledger', 'operation': 'close', 'cron': '0 * * * *'}");
    send("mail", CONSUMER, every(MINUTE / 10, HOUR, 0), false);
    server.checkpoint();
    AnalysisFixture.rollUp(server);
    WorkStates states =
        new WorkStates(
            server.shards(),
            server.documents(),
            server::change,
            server.server.detection,
            new WorkHistories());
    ServiceScope team = ServiceScope.of(List.of("desk"), List.of("worker"));

    assertThat(decodedBytes(states, team)).isPositive();
    // Only a query for the whole tenant fills the history.
    assertThat(decodedBytes(states, ServiceScope.ALL)).isPositive();
    assertThat(decodedBytes(states, team)).isZero();
  }

  /** The API omits this figure for a scope. */
  private static long decodedBytes(WorkStates states, ServiceScope scope) {
    try (SearchBudget budget = SearchBudget.unlimited(new MemoryBudget(1 << 26), () -> 0)) {
      Call call = new Call(new TenantScope(QueryFixture.TENANT, scope), budget);
      assertThat(states.states(states.readInBackground(call, NOW), ServiceBatch.ALL)).isNotEmpty();
      return budget.statistics().bytesDecoded();
    }
  }

  @Test
  void stated_job_that_never_runs_is_overdue_within_its_scope() {
    put(
        "job-schedule",
        "close",
        "{'service': 'ledger', 'operation': 'close', 'cron': '0 * * * *'}");
    assertThat(state()).isEqualTo("STATE_IDLE no runs yet");
    server.server.detection.now = Instant.EPOCH.plusNanos(NOW + 2 * HOUR);
    assertThat(state()).contains("SILENT", "0 * * * * UTC");
    assertThat(jobs("ledger"))
        .map(Job::getNextRunUnixNano)
        .containsExactly(NOW / HOUR * HOUR + HOUR);
    assertThat(jobs("cart")).isEmpty();
  }

  /** A state notifies after five minutes. Checks 70 s apart meet each alignment of the steps. */
  @ParameterizedTest
  @CsvSource({"1, 1, 0", "1, 50, 0", "1, 1, 12", "2, 1, 0", "3, 100, 0", "5, 240, 0", "10, 1, 25"})
  void one_missed_run_among_frequent_ones_is_overdue_long_enough_to_notify(
      int minutes, int seconds, int grace) {
    put(
        "job-schedule",
        "sync",
        "{'service': 'worker', 'operation': 'sync', 'cron': '*/%d * * * *', 'graceMinutes': %d}"
            .formatted(minutes, grace));
    long interval = minutes * MINUTE;
    long nanos = seconds * MINUTE / 60;
    long missed = NOW - HOUR - interval;
    var random = Seeds.random("JobsTest");
    send(
        "sync",
        INTERNAL,
        every(interval, 90 * MINUTE, 0)
            .filter(time -> time != missed)
            .map(time -> time + random.nextLong(MINUTE * 2 / 3)),
        nanos,
        false);

    assertThat(silences()).matches("-{12,}S{6,12}-+");

    send("sync", INTERNAL, LongStream.of(missed + MINUTE * 3 / 2), nanos, false);

    assertThat(silences()).as("the run was only late").doesNotContain("S");
  }

  /** One letter for each check. The history and the rollups must agree. */
  private String silences() {
    StringBuilder all = new StringBuilder();
    for (long time : every(MINUTE * 7 / 6, 78 * MINUTE, 35 * MINUTE).toArray()) {
      server.server.detection.now = Instant.EPOCH.plusNanos(time);
      boolean isSilent = state().contains("SILENT");
      server.server.detection.now = Instant.EPOCH.plusNanos(NOW);
      assertThat(state(ListStatesRequest.newBuilder().setEndUnixNano(time)).contains("SILENT"))
          .isEqualTo(isSilent);
      all.append(isSilent ? 'S' : '-');
    }
    return all.toString();
  }

  @Test
  void each_of_500_jobs_of_one_service_keeps_its_weeks_and_is_judged() throws InterruptedException {
    Activity weeks =
        Activity.of(
            every(HOUR, 21 * DAY, 2 * DAY)
                .mapToObj(time -> new Period(time, time + Activity.SLOT, 1, 0, MINUTE)));
    ServiceId service = new ServiceId("", "worker");
    send("job #", INTERNAL, LongStream.range(0, 500).map(_ -> NOW - HOUR), false);
    var keys =
        IntStream.rangeClosed(1, 500)
            .mapToObj(job -> new ActivityKey(service, "", "RUN", "job " + job));
    var documents = new ActivityDocuments(server.documents(), server::change);

    documents.add(
        QueryFixture.TENANT, Maps.toMap(keys.toList(), _ -> weeks), NOW - HOUR, () -> false);

    assertThat(documents.read(QueryFixture.TENANT).byService().get(service))
        .map(one -> one.activity().count())
        .hasSize(500)
        .containsOnly(weeks.count());
    assertThat(jobs("worker")).hasSize(500);
  }

  @Test
  void recorded_job_is_listed_only_within_its_scope() throws InterruptedException {
    var key = new ActivityKey(new ServiceId("", "ledger"), "", "RUN", "close");
    Activity runs =
        Activity.of(
            every(30 * DAY, 80 * DAY, 0)
                .map(time -> time - time % HOUR)
                .mapToObj(time -> new Period(time, time + Activity.SLOT, 1, 0, MINUTE)));
    new ActivityDocuments(server.documents(), server::change)
        .add(QueryFixture.TENANT, Map.of(key, runs), NOW - HOUR, () -> false);
    assertThat(jobs("ledger")).map(Job::getRunsCount).containsExactly(3);
    assertThat(jobs("cart")).isEmpty();
  }

  @Test
  void run_that_may_have_expired_is_not_missed() {
    put(
        "job-schedule",
        "close",
        "{'service': 'ledger', 'operation': 'close', 'cron': '0 6 2 * *'}");
    server.server.detection.now = Instant.EPOCH.plusNanos(NOW + 15 * DAY);
    assertThat(state()).contains("IDLE");
  }

  @ParameterizedTest
  @CsvSource({"5, true", "10, false"})
  void stated_job_leaves_a_renamed_environment_after_a_week(int days, boolean isSilent)
      throws InterruptedException {
    put(
        "job-schedule",
        "close",
        "{'service': 'ledger', 'operation': 'close', 'cron': '0 6 * * 6,1,2'}");
    for (var age : Map.of("prod", days, "production", 2).entrySet()) {
      long start = NOW - age.getValue() * DAY - 6 * HOUR;
      var key = new ActivityKey(new ServiceId("", "ledger"), age.getKey(), "RUN", "close");
      Activity run = new Activity(List.of(new Period(start, start + Activity.SLOT, 1, 0, MINUTE)));
      new ActivityDocuments(server.documents(), server::change)
          .add(QueryFixture.TENANT, Map.of(key, run), NOW - HOUR, () -> false);
    }
    assertThat(state().contains("SILENT")).isEqualTo(isSilent);
  }

  @Test
  void invalid_documents_are_rejected() {
    put("access-team", "desk", "{'services': ['cart']}");
    String start = "{'service': 'ledger', 'operation': 'close', 'cron': '0 * * * *', ";
    assertThatThrownBy(() -> put("job-schedule", "a", start + "'team': 'desk'}"))
        .hasMessageContaining("not a service of the team desk");
    assertThatThrownBy(() -> put("job-schedule", "a", start + "'timeZone': 'Paris'}"))
        .hasMessageContaining("timeZone: unknown");
    assertThatThrownBy(() -> put("service-activity", "part-1", "{}"))
        .hasMessageContaining("reserved");
  }
}

package io.heliograph.analysis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.heliograph.api.v1.AdminServiceGrpc;
import io.heliograph.api.v1.Comparison;
import io.heliograph.api.v1.Condition;
import io.heliograph.api.v1.DeleteLogRecordsRequest;
import io.heliograph.api.v1.DeleteLogRecordsResponse;
import io.heliograph.api.v1.DeleteSpansRequest;
import io.heliograph.api.v1.Filter;
import io.heliograph.api.v1.FilterList;
import io.heliograph.api.v1.GetLogPatternsResponse;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.Ticks;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.thinning.Selection;
import io.heliograph.storage.thinning.TraceSet;
import io.heliograph.testkit.otlp.OtlpValues;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.logs.v1.LogsData;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deletes a leaked password from a thinned partition that also has ordinary traffic. */
@Tag("slow")
class ThinnedDeletionTest {

  private static final long HOUR = Duration.ofHours(1).toNanos();
  private static final String SECRET = "swordfish";
  private static final String MESSAGE = "login with password=" + SECRET + " failed";
  private static final int LEAKS = 40;

  @TempDir private Path directory;
  private QueryFixture server;
  private long start;

  /** The responses before the leak. */
  private List<Message> clean;

  @BeforeEach
  void sendTraffic() {
    server = AnalysisFixture.server(directory);
    start = server.clock.unixNanos() / HOUR * HOUR - 3 * HOUR;
    ShopTraffic.Requests requests =
        new ShopTraffic(new SplittableRandom(1)).next(new TimeRange(start, start + 2 * HOUR), 400);
    server.send(Signal.TRACES, QueryFixture.TENANT, requests.spans());
    server.send(Signal.LOGS, QueryFixture.TENANT, requests.records());
    server.tick();
    clean = summaries();
    assertThat(clean.toString()).contains("SQLTimeoutException", "SELECT * FROM items", "for user");
  }

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void keptItems_areSubtracted_whateverSelectsThem() throws IOException {
    leakAndThin("stock", LEAKS);

    for (String user : List.of("0", "1")) {
      assertThat(summaries().toString()).contains(SECRET);
      delete(equal(Condition.newBuilder().setAttribute("user"), user));
    }

    assertThat(summaries()).isEqualTo(clean);
    assertErased();
  }

  @Test
  void removedItems_ofAService_leaveEverySummary() throws IOException {
    leakAndThin(SECRET, 3);

    delete(equal(Condition.newBuilder().setIntrinsic("service"), SECRET));

    assertThat(summaries()).isEqualTo(clean);
    assertErased();
  }

  @Test
  void removedItems_areFoundByTheirText() throws IOException {
    leakAndThin("stock", 0);

    DeleteLogRecordsResponse response =
        deleteRecords(DeleteLogRecordsRequest.newBuilder().setQuery("\"password=" + SECRET + "\""));
    deleteSpans(equal(Condition.newBuilder().setIntrinsic("name"), "SELECT " + SECRET));
    deleteSpans(equal(Condition.newBuilder().setAttribute("exception.message"), MESSAGE));
    deleteSpans(
        equal(Condition.newBuilder().setAttribute("db.statement"), "SELECT * FROM " + SECRET));

    assertThat(response.getWarningsList()).singleElement().asString().contains("thinned");
    assertThat(summaries().getFirst()).as("services").isEqualTo(clean.getFirst());
    assertThat(summaries().getLast()).as("patterns").isEqualTo(clean.getLast());
    assertThat(summaries().toString()).contains("query timed out", "SELECT * FROM items");
    assertErased();
  }

  @Test
  void wordAfterAnEscape_staysInPatterns_unlessItIsIncluded() {
    LogsData.Builder records = LogsData.newBuilder();
    records
        .addResourceLogsBuilder()
        .addScopeLogsBuilder()
        .addLogRecordsBuilder()
        .setTimeUnixNano(start + HOUR / 2)
        .setBody(OtlpValues.text("login of CORP\\tsmithson failed"));
    server.send(Signal.LOGS, QueryFixture.TENANT, records.build());
    leakAndThin("stock", 0);
    var request = DeleteLogRecordsRequest.newBuilder().setQuery("smithson");

    deleteRecords(request);
    assertThat(summaries().getLast().toString()).contains("smithson");

    deleteRecords(request.setIncludeEscaped(true));
    assertThat(summaries().toString()).doesNotContain("smithson");
  }

  @Test
  void attributeValue_isMaskedWhereATextHasIt() throws IOException {
    leakAndThin("stock", 0);

    delete(equal(Condition.newBuilder().setAttribute("password"), SECRET));

    assertMaskedInPatterns();
    assertErased();
  }

  @ParameterizedTest
  @ValueSource(strings = {"{service_name=\"stock\"} |= \"ordfi\"", "{user=\"1\"} |~ \"sw.rdfish\""})
  void logql_masksTheText_althoughNoRecordHasItsLabels(String query) {
    leakAndThin("stock", 0);

    deleteRecords(DeleteLogRecordsRequest.newBuilder().setLogql(query));

    assertMaskedInPatterns();
  }

  @Test
  void rangeThatCutsAPattern_masksIt() {
    leakAndThin("stock", 0);

    deleteRecords(
        DeleteLogRecordsRequest.newBuilder()
            .setQuery(SECRET)
            .setRange(ThinnedAnswersTest.range(start, start + HOUR / 2 + 5)));

    assertMaskedInPatterns();
  }

  @Test
  void deletionOfOtherItems_changesNothing() {
    leakAndThin("stock", 0);
    List<Message> before = summaries();

    for (String query :
        List.of(
            "password marlin",
            "service:cart " + SECRET,
            SECRET + " -login",
            "severity:fatal loaded",
            "\"for user 7\"")) {
      deleteRecords(DeleteLogRecordsRequest.newBuilder().setQuery(query));
    }
    deleteRecords(
        DeleteLogRecordsRequest.newBuilder()
            .setQuery(SECRET)
            .setRange(ThinnedAnswersTest.range(start, start + HOUR / 4)));
    Filter ofUser = equal(Condition.newBuilder().setAttribute("user"), "7");
    delete(ofUser);
    deleteSpans(
        Filter.newBuilder()
            .setAllOf(
                FilterList.newBuilder()
                    .addFilters(ofUser)
                    .addFilters(
                        equal(Condition.newBuilder().setIntrinsic("name"), "GET /items/{id}")))
            .build());

    assertThat(summaries()).isEqualTo(before);
  }

  private void assertMaskedInPatterns() {
    GetLogPatternsResponse response = (GetLogPatternsResponse) summaries().getLast();
    assertThat(response.toString()).doesNotContain(SECRET);
    assertThat(response.getPatternsList())
        .containsAll(((GetLogPatternsResponse) clean.getLast()).getPatternsList())
        .anyMatch(
            pattern -> pattern.getTemplate().equals("(deleted)") && pattern.getCount() == LEAKS);
  }

  private void assertErased() throws IOException {
    assertThat(summaries().toString()).doesNotContain(SECRET);
    try (Stream<Path> all = Files.walk(directory)) {
      assertThat(all.filter(file -> file.toString().contains("/frozen/")))
          .hasSize(10)
          .allSatisfy(file ->
              assertThat(Files.readString(file, ISO_8859_1).contains(SECRET))
                  .as("%s", file)
                  .isFalse());
    }
  }

  /** Sends the password in every text that summaries have, and keeps only some of those traces. */
  private void leakAndThin(String service, int keptLeaks) {
    Resource.Builder resource =
        Resource.newBuilder().addAttributes(attribute("service.name", service));
    if (service.equals(SECRET)) {
      resource.addAttributes(attribute("host.name", SECRET));
    }
    List<KeyValue> exception =
        List.of(
            attribute("exception.type", "com.shop.LoginException"),
            attribute("exception.message", MESSAGE),
            attribute(
                "exception.stacktrace",
                "com.shop.LoginException: "
                    + MESSAGE
                    + "\n\tat com.shop.Login.check(Login.java:7)"));
    TracesData.Builder spans = TracesData.newBuilder();
    LogsData.Builder records = LogsData.newBuilder();
    for (int leak = 0; leak < LEAKS; leak++) {
      long time = start + HOUR / 2 + leak;
      ByteString trace = ByteString.fromHex("%016x%016x".formatted(1, leak));
      KeyValue user = attribute("user", "" + leak % 2);
      spans
          .addResourceSpansBuilder()
          .setResource(resource)
          .addScopeSpansBuilder()
          .addSpansBuilder()
          .setTraceId(trace)
          .setSpanId(trace.substring(0, 8))
          .setKind(Span.SpanKind.SPAN_KIND_CLIENT)
          .setName("SELECT " + SECRET)
          .setStartTimeUnixNano(time)
          .setEndTimeUnixNano(time + 1_000)
          .addAttributes(user)
          .addAttributes(attribute("db.system", "postgresql"))
          .addAttributes(attribute("db.name", "shop"))
          .addAttributes(attribute("db.statement", "SELECT * FROM " + SECRET))
          .addEventsBuilder()
          .setName("exception")
          .setTimeUnixNano(time)
          .addAllAttributes(exception);
      // So many names make the summary generalize its templates.
      String name = "name" + (char) ('g' + leak / 8) + (char) ('g' + leak % 8);
      records
          .addResourceLogsBuilder()
          .setResource(resource)
          .addScopeLogsBuilder()
          .addLogRecordsBuilder()
          .setTimeUnixNano(time)
          .setTraceId(trace)
          .setSeverityNumberValue(5)
          .setBody(OtlpValues.text(MESSAGE + " as " + name))
          .addAttributes(user)
          .addAllAttributes(exception);
    }
    server.send(Signal.TRACES, QueryFixture.TENANT, spans.build());
    server.send(Signal.LOGS, QueryFixture.TENANT, records.build());
    ThinnedServer.pass(server, Duration.ofHours(7));
    TraceSet kept =
        TraceSet.of(LongStream.range(0, keptLeaks).map(leak -> TraceSet.hash(1, leak)).toArray());
    ThinnedServer.decide(server, Long.MAX_VALUE, new Selection(kept, 0, List.of()));
    ThinnedServer.thinSpans(server);
    ThinnedServer.thinRecords(server);
    assertThat(summaries().toString())
        .contains("FROM " + SECRET, "message: \"" + MESSAGE, "template: \"" + MESSAGE);
  }

  private List<Message> summaries() {
    return ThinnedAnswersTest.summaries(server, ThinnedAnswersTest.range(start, start + 2 * HOUR));
  }

  private void delete(Filter filter) {
    deleteSpans(filter);
    deleteRecords(DeleteLogRecordsRequest.newBuilder().setFilter(filter));
  }

  private void deleteSpans(Filter filter) {
    var _ =
        Ticks.until(
            AdminServiceGrpc.newFutureStub(server.channel())
                .deleteSpans(DeleteSpansRequest.newBuilder().setFilter(filter).build()),
            server::tick);
  }

  @CanIgnoreReturnValue
  private DeleteLogRecordsResponse deleteRecords(DeleteLogRecordsRequest.Builder request) {
    return Ticks.until(
        AdminServiceGrpc.newFutureStub(server.channel()).deleteLogRecords(request.build()),
        server::tick);
  }

  private static Filter equal(Condition.Builder field, String value) {
    return Filter.newBuilder()
        .setCondition(
            field.setComparison(Comparison.COMPARISON_EQUAL).setValue(OtlpValues.text(value)))
        .build();
  }

  private static KeyValue attribute(String key, String value) {
    return OtlpValues.attribute(key, OtlpValues.text(value));
  }
}

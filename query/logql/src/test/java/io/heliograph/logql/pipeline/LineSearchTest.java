package io.heliograph.logql.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.process.MemoryBudget;
import io.heliograph.logql.syntax.LogQuery;
import io.heliograph.logql.syntax.Parser;
import io.heliograph.logql.syntax.Printer;
import io.heliograph.promql.series.Labels;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LineSearchTest {

  private static final String JSON =
      "{\"protocol\":\"HTTP/2.0\",\"servers\":[\"129.0.1.1\",\"10.2.1.3\"],\"request\":{\"method\":\"GET\","
          + "\"headers\":{\"User-Agent\":\"curl/7.68.0\"}},\"response\":{\"status\":401}}";

  private static final String PACKED =
      "{\"container\":\"myapp\",\"pod\":\"p-1\",\"_entry\":\"original \\\"log\\\" message\"}";

  private static List<LogqlEntry> search(String query, MemoryLogs logs) {
    return new LineSearch(Parser.parseLogQuery(query), 0, Long.MAX_VALUE, false, 100)
        .run(logs, MemoryLogs.execution());
  }

  /** One line from {job="varlogs"}, followed by its labels; nothing if it is dropped. */
  private static String run(String stages, String line) {
    List<LogqlEntry> found =
        search("{} " + stages, new MemoryLogs(List.of()).with(1, "{job=\"varlogs\"}", line));
    return found.stream()
        .map(entry -> entry.line() + " " + entry.stream() + entry.parsed())
        .findFirst()
        .orElse("");
  }

  /** The examples of Loki's documentation. */
  @Test
  void documentedStages_behaveAsDocumented() {
    assertThat(run("| json", JSON))
        .endsWith(
            "{job=\"varlogs\"}{protocol=HTTP/2.0, request_headers_User_Agent=curl/7.68.0,"
                + " request_method=GET, response_status=401}");
    assertThat(run("| json first=\"servers[0]\", ua=\"request.headers[\\\"User-Agent\\\"]\"", JSON))
        .endsWith("{first=129.0.1.1, ua=curl/7.68.0}");
    assertThat(run("| json servers, h=\"request.headers\"", JSON))
        .endsWith("{h={\"User-Agent\":\"curl/7.68.0\"}, servers=[\"129.0.1.1\",\"10.2.1.3\"]}");
    assertThat(run("| unpack", PACKED))
        .isEqualTo("original \"log\" message {job=\"varlogs\"}{container=myapp, pod=p-1}");
    assertThat(run("| json | drop __error__, __error_details__", "INFO GET / loki.net 200"))
        .isEqualTo("INFO GET / loki.net 200 {job=\"varlogs\"}{}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '→',
      quoteCharacter = '\u0001',
      value = {
        "| logfmt host, fwd_ip=\"fwd\" → at=info host=g.net fwd=\"1.2.3.4\" → {fwd_ip=1.2.3.4,"
            + " host=g.net}",
        "| logfmt → a=1 job=x foo=bar=buzz fo\"o=bar alone b= c=2 → {a=1, c=2, job_extracted=x}",
        "| logfmt | a=`it's` → a=\"it\\'s\" → {a=it's}",
        "| json → {\"job\":{\"\":1}} → {job__extracted=1}",
        "| logfmt --strict → a=1 =x b=2 → {__error__=LogfmtParserErr, __error_details__=malformed"
            + " pair, a=1}",
        "| logfmt --keep-empty → alone b= c=\"\" → {alone=, b=, c=}",
        "| json → oops → {__error__=JSONParserErr, __error_details__=no JSON object}",
        "| json → {\"a\":1,\"b\": → {__error__=JSONParserErr, __error_details__=no JSON object,"
            + " a=1}",
        "| json → {\"1a\":1,\"a.b\":{\"é c\":\"\\u00e9\"},\"a\":1,\"a\":2} → {_1a=1, a=1,"
            + " a_b___c=é}",
        "| logfmt | a > 5 → a=x → {__error__=LabelFilterErr, __error_details__=label a: no number,"
            + " a=x}",
        "| logfmt | label_format b=a,c=\"{{.a}}!\",d=missing → a=1 d=2 → {b=1, c=!, d=2}",
        "| logfmt → a=b\ufffdc → {a=b c}",
        "| logfmt | a > 1s | drop a, __error_details__ → a=2d → {__error__=LabelFilterErr}",
        "| logfmt | line_format \"{{div 1 0}}\" → a=1 → {__error__=TemplateFormatErr,"
            + " __error_details__=1:3: div: division by zero, a=1}",
        "| regexp \"(?P<method>\\\\w+) (?P<path>\\\\S+)( (?P<x>y))?\" → POST /api 5 → {method=POST,"
            + " path=/api}",
        "| pattern \"<method> <path> (<status>)\" → POST /api (204) x → {method=POST, path=/api,"
            + " status=204}",
      })
  void stage_givesLabels(String stages, String line, String parsed) {
    assertThat(run(stages, line)).endsWith("{job=\"varlogs\"}" + parsed);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '→',
      quoteCharacter = '\u0001',
      value = {
        "|= \"a\" or \"b\" → xb → true",
        "!= \"a\" or \"b\" → xb → false",
        "| logfmt | d > 1s and d < 1m → d=90s → false",
        "| logfmt | d > 1s → e=90s → false",
        "| logfmt | s >= 20KB or d = 1 → s=20KB → true",
        "| job=\"varlogs\" |~ \"^x\" → xb → true",
      })
  void filter_keepsLines(String stages, String line, boolean isKept) {
    assertThat(run(stages, line).isEmpty()).isNotEqualTo(isKept);
  }

  @Test
  void carriageReturn_endsNoLabel_andStaysInTheLine() {
    assertThat(run("| pattern \"<_> <took>\"", "GET 35\r"))
        .startsWith("GET 35\r {")
        .endsWith("{took=35}");
    assertThat(run("| regexp \"(?P<took>.+)$\"", "35\r")).endsWith("{took=35}");
  }

  @Test
  void colours_areRemoved() {
    assertThat(
            run("| decolorize", "[22:17] \u001b[0;32mhttp\u001b[0m: GET \u001b]0;t\u0007x\u001b"))
        .startsWith("[22:17] http: GET x {");
  }

  @Test
  void distinct_keepsFirstLineInOrder() {
    MemoryLogs logs = new MemoryLogs(List.of());
    for (int i = 0; i < 4; i++) {
      logs.with(i, "{}", "id=" + i / 2 + " time=" + i);
    }
    assertThat(search("{} | logfmt | distinct id", logs))
        .extracting(LogqlEntry::line)
        .containsExactly("id=0 time=0", "id=1 time=2");
  }

  @Test
  void labels_ofThreeKinds_staySeparate() {
    LogLine line =
        new LogLine(
            5,
            "app=x level=y".getBytes(UTF_8),
            Labels.of(Map.of("app", "a")),
            Labels.of(Map.of("app", "b", "level", "info")));
    LogqlEntry entry =
        search("{level=\"info\"} | logfmt", new MemoryLogs(List.of(line))).getFirst();
    assertThat(entry.stream().toMap()).containsExactly(Map.entry("app", "a"));
    assertThat(entry.metadata().toMap()).containsOnly(Map.entry("level", "info"));
    assertThat(entry.parsed())
        .containsOnly(Map.entry("app_extracted", "x"), Map.entry("level_extracted", "y"));
  }

  @Test
  void search_withEnoughLines_readsNoMore() {
    MemoryLogs logs = new MemoryLogs(List.of());
    for (int i = 0; i < 100; i++) {
      logs.with(i, "{}", "line " + i);
    }
    List<LogqlEntry> found =
        new LineSearch(Parser.parseLogQuery("{}"), 0, 50_000_000_000L, true, 3)
            .run(logs, MemoryLogs.execution());
    assertThat(found).extracting(LogqlEntry::line).containsExactly("line 49", "line 48", "line 47");
    assertThat(logs.shown()).isEqualTo(3);
  }

  /** Filters on modified lines or labels must not be pushed down to the store. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '→',
      quoteCharacter = '\u0001',
      value = {
        "|= \"a\" | b=\"c\" | json | d=\"e\" |= \"f\" → |= \"a\" | b=\"c\" |= \"f\"",
        "| decolorize |= \"a\" | b=\"c\" → | b=\"c\"",
        "| drop b | b=\"\" |= \"a\" → |= \"a\"",
        "|= \"a\" | distinct b |= \"c\" → |= \"a\"",
        "| unpack |= \"a\" | b=\"c\" → ",
      })
  void source_isQueriedForStoredFields(String stages, String expected) {
    MemoryLogs logs = new MemoryLogs(List.of());
    assertThat(search("{} " + stages, logs)).isEmpty();
    String expectedQuery = Printer.print(Parser.parse("{} " + (expected == null ? "" : expected)));
    LogSource.Request request = logs.requests().getFirst();
    assertThat(Printer.print(new LogQuery(request.matchers(), request.filters())))
        .isEqualTo(expectedQuery);
  }

  @Test
  void slowSearch_timesOut() {
    MemoryLogs logs = new MemoryLogs(List.of());
    for (int i = 0; i < 5_000; i++) {
      logs.with(i, "{}", "x");
    }
    long[] nanos = {0};
    SearchBudget budget =
        new SearchBudget(
            new SearchBudget.Limits(Duration.ofNanos(1), 1, 1 << 20),
            new MemoryBudget(1 << 20),
            () -> nanos[0]++);
    LineSearch search =
        new LineSearch(Parser.parseLogQuery("{} |= \"y\""), 0, Long.MAX_VALUE, false, 1);
    assertThatThrownBy(
            () -> search.run(logs, new PipelineExecution(budget, InstantSource.system())))
        .isInstanceOf(SearchBudgetExceededException.class);
  }

  @Test
  void unpack_decodesEscapedKeys() {
    assertThat(run("| unpack", "{\"k8s\\/pod\":\"p-1\",\"\\u005fentry\":\"started\"}"))
        .isEqualTo("started {job=\"varlogs\"}{k8s_pod=p-1}");
  }
}

package io.heliograph.bench.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.bench.pages.Problem.Kind;
import io.heliograph.bench.result.Figure;
import io.heliograph.bench.result.Section;
import io.heliograph.bench.result.Verdict;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PageLoadTest {

  private static final Truth DAY = new Truth(2_880_000, 36_020_000);
  private static final String SEARCH = "TraceService/SearchTraces";
  private static final RecordedRequest COMPLETE =
      response(SEARCH, 200, "{'statistics':{'complete':true}}");
  private static final RecordedRequest PARTIAL =
      response(SEARCH, 200, "{'statistics':{'warnings':['limit']}}");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "{'metrics':{'type':'vector','statistics':{}},'statistics':{'complete':true}}",
        "{'statistics':{'complete':true,'warnings':['sampled']}}",
        "{'queries':[{'outcome':'ok','statistics':{'warnings':['limit']}}]}",
        "{'batch':{}}\n{'summary':{'statistics':{'complete':true}}}\n"
      })
  void completeResponse_hasNoProblem(String body) {
    assertThat(response(SEARCH, 200, body).problem()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'statistics':{'warnings':['limit']}}",
        "{'metrics':{'type':'vector','statistics':{}},'statistics':{'warnings':['limit']}}",
        "{'batch':{}}\n{'summary':{'statistics':{'warnings':['limit']}}}\n",
        "{'statistics':{'warnings':['limit']}}\n{'statistics':{'complete':true}}\n"
      })
  void incompleteResponse_isPartial(String body) {
    assertThat(response(SEARCH, 200, body).problem())
        .contains(new Problem(Kind.PARTIAL, SEARCH + ": [\"limit\"]"));
  }

  @Test
  void coveredRange_isPartial_andIsNamed() {
    String covered = "{'startUnixNano':'60000000000','endUnixNano':'120000000000'}";

    assertThat(
            response(SEARCH, 200, "{'statistics':{'complete':true,'covered':" + covered + "}}")
                .problem())
        .contains(
            new Problem(
                Kind.PARTIAL, SEARCH + ": covered 1970-01-01T00:01:00Z to 1970-01-01T00:02:00Z"));
  }

  @Test
  void estimate_hasATime_andIsNamed() {
    RecordedRequest estimate = response(SEARCH, 200, "{'statistics':{'estimate':{},'covered':{}}}");
    PageLoads loads = new PageLoads();

    loads.add("/traces", PageLoad.of(List.of(COMPLETE, estimate)));
    loads.add("/logs", PageLoad.of(List.of(COMPLETE)));

    assertThat(loads.medianMillis("/traces")).isNotNaN();
    assertThat(loads.notes("replayed"))
        .containsExactly("The first answer was an **estimate**, replayed: `/traces`.");
  }

  @Test
  void estimateWithoutAShard_isPartial() {
    String statistics =
        "{'estimate':{},'warnings':['reduced','no shard'],'warningKinds':{'reduced':'WARNING_KIND_SAMPLE_REDUCED'}}";

    assertThat(response(SEARCH, 200, "{'statistics':" + statistics + "}").problem())
        .contains(new Problem(Kind.PARTIAL, SEARCH + ": no shard"));
  }

  @Test
  void promql_isJudgedByItsWarnings() {
    String query = "MetricService/Query";
    String restarted =
        "{'type':'vector','statistics':{},'warnings':['overlap'],'warningKinds':{'overlap':'WARNING_KIND_ANNOTATION'}}";

    assertThat(response(query, 200, restarted).problem()).isEmpty();
    assertThat(
            response(query, 200, "{'type':'vector','statistics':{},'warnings':['no shard']}")
                .problem())
        .contains(new Problem(Kind.PARTIAL, query + ": no shard"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "504 | {}                                         | status 504",
        "0   | net::ERR_CONNECTION_RESET                  | CONNECTION_RESET",
        "200 | {'statistics':{}} {'error':{'code':504}}   | 504",
        "200 | {'batch':                                  | not JSON"
      })
  void failedResponse_fails(int status, String body, String reason) {
    Problem problem = response(SEARCH, status, body).problem().orElseThrow();

    assertThat(problem.kind()).isEqualTo(Kind.FAILED);
    assertThat(problem.reason()).contains(reason);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "/traces | 2,880,000 traces           |",
        "/traces | 2,879,999 traces           | WRONG",
        "/traces | 2,880,001 traces           | WRONG",
        "/traces | at least 262,535 traces    | PARTIAL",
        "/traces | At least 2,880,000 traces  | PARTIAL",
        "/traces | at least 2,880,001 traces  | WRONG",
        "/traces | Found 2,880,000 traces     | WRONG",
        "/logs   | 36.0 M records             |",
        "/logs   | 36.0\u00a0M records        |",
        "/logs   | 35.9 M records             | WRONG",
        "/logs   | 36.0 K records             | WRONG",
        "/logs   | at least 3.07 M records    | PARTIAL",
        "/traces | ≈\u202f2,800,000 traces    |",
        "/traces | ≈\u202f2,780,000 traces    | WRONG",
        "/logs   | ≈\u202f37 M records        |",
        "/logs   | ≈\u202f40 M records        | WRONG",
        "/map    | 7 traces                   |"
      })
  void total_isJudgedAgainstTheTruth(String route, String line, String kind) {
    assertThat(PageLoad.of(page(route, line, COMPLETE), DAY).problems())
        .extracting(problem -> problem.kind().name())
        .isEqualTo(kind == null ? List.of() : List.of(kind));
  }

  @Test
  void partialResponse_excusesAMissingTotal_butNotAnUnmarkedOne() {
    assertThat(PageLoad.of(page("/traces", "Nothing was read", PARTIAL), DAY).has(Kind.WRONG))
        .isFalse();
    assertThat(PageLoad.of(page("/traces", "262,535 traces", PARTIAL), DAY).problems())
        .contains(new Problem(Kind.WRONG, "shows \"262,535 traces\"; 2,880,000 were sent"));
  }

  @Test
  void partialLoad_neverMakesAMedianFaster() {
    PageLoads loads = new PageLoads();
    PageLoad partial = new PageLoad(50, 50, false, List.of(new Problem(Kind.PARTIAL, "limit")));
    loads.add("/", new PageLoad(10, 10, false, List.of()));
    loads.add("/logs", new PageLoad(900, 900, false, List.of()));
    loads.add("/logs", new PageLoad(1_200, 1_200, false, List.of()));
    loads.add("/logs", partial);
    assertThat(loads.slowestMedianMillis(loads.pages())).isEqualTo(1_200);

    loads.add("/logs", partial);

    assertThat(loads.slowestMedianMillis(loads.pages())).isNaN();
    assertThat(loads.notes("under load"))
        .containsExactly("`/logs`, under load: **partial** in 2 of 4 loads, after 50 ms: limit");
  }

  @Test
  void report_givesAPartialPageNoTime_andNamesRoutesThatWereNotOpened() {
    Verdict verdict =
        report(page("/map", "", COMPLETE), page("/traces", "at least 262,535 traces", PARTIAL));

    Section pages = verdict.sections().getLast();
    assertThat(verdict.isMet()).isTrue();
    assertThat(pages.figures())
        .containsExactly(
            Figure.of("until drawn", "`/map`", 500, "ms"),
            Figure.of("until drawn", "`/traces`", Double.NaN, "ms"),
            Figure.of("requests", "`/map`", 300, "ms"),
            Figure.of("requests", "`/traces`", Double.NaN, "ms"));
    assertThat(String.join("\n", pages.notes()))
        .contains("**partial**", "at least 262,535 traces", "**Not opened**", "/slos/$name");
  }

  @Test
  void report_failsOnAWrongTotal_andOnAPageError() {
    RecordedPage crashed = new RecordedPage("/map", 0, 5, List.of(), "", List.of("TypeError"));

    assertThat(report(page("/traces", "262,535 traces", PARTIAL)).isMet()).isFalse();
    assertThat(report(crashed).isMet()).isFalse();
  }

  private static Verdict report(RecordedPage... pages) {
    Verdict verdict = new Verdict();
    FirstLoads.report(new Recording("1", List.of(pages), List.of("/slos/$name")), DAY, "", verdict);
    return verdict;
  }

  private static RecordedPage page(String route, String line, RecordedRequest request) {
    return new RecordedPage(
        route, 0, 500, List.of(request), "Facets\n" + line + "\np50 16 ms", List.of());
  }

  private static RecordedRequest response(String rpc, int status, String body) {
    return new RecordedRequest(
        "/api/heliograph/v1/" + rpc, Map.of(), "{}", status, body.replace('\'', '"'), 100, 400);
  }
}

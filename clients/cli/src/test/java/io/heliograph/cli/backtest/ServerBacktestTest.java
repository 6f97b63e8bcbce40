package io.heliograph.cli.backtest;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.heliograph.api.v1.CorrelationServiceGrpc;
import io.heliograph.api.v1.DetectionServiceGrpc;
import io.heliograph.api.v1.FindRootCauseRequest;
import io.heliograph.api.v1.FindRootCauseResponse;
import io.heliograph.api.v1.GetCalendarResponse;
import io.heliograph.api.v1.GetDetectionHealthResponse;
import io.heliograph.api.v1.MetricServiceGrpc;
import io.heliograph.api.v1.QueriedSeries;
import io.heliograph.api.v1.QueryRequest;
import io.heliograph.api.v1.QueryResponse;
import io.heliograph.api.v1.RootCause;
import io.heliograph.api.v1.Suspect;
import io.heliograph.api.v1.TenantCalendar;
import io.heliograph.cli.Console;
import io.heliograph.cli.option.ExitStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests backtests on a server's stored data. */
@Tag("slow")
class ServerBacktestTest {

  private static final long NANOS = 1_000_000_000L;

  /** Four days before the console's now. */
  private static final long FIRST = Console.NOW.getEpochSecond() / 10 * 10 - 4 * 86_400;

  private static final long FAULT = FIRST + 3 * 86_400;

  @TempDir private Path directory;
  private final Console console = new Console();
  private final SplittableRandom random = new SplittableRandom(1);
  private final List<FindRootCauseRequest> analyses = new CopyOnWriteArrayList<>();
  private volatile LongPredicate isFailing = _ -> false;

  @BeforeEach
  void useDefaultModel() {
    useModel("standard");
    console.api.answer(
        DetectionServiceGrpc.getGetCalendarMethod(),
        GetCalendarResponse.newBuilder()
            .setCalendar(TenantCalendar.newBuilder().setTimeZone("UTC"))
            .build());
  }

  private void useModel(String settings) {
    console.api.answer(
        DetectionServiceGrpc.getGetDetectionHealthMethod(),
        GetDetectionHealthResponse.newBuilder().setModel(settings).build());
  }

  @AfterEach
  void close() {
    console.close();
  }

  private QueryResponse respond(QueryRequest request) {
    String query = request.getQuery();
    QueriedSeries.Builder series = QueriedSeries.newBuilder();
    if (query.startsWith("sum by (service, span_name")) {
      series.putLabels("service", "shop").putLabels("span_name", "buy <b>");
    }
    boolean isSparse =
        !query.contains("calls_total") && !query.contains("spanmetrics_log_duration");
    long step = Math.max(1, request.getStepNanos());
    for (long time = request.getStartUnixNano();
        time <= request.getEndUnixNano() && !isSparse;
        time += step) {
      if (time > FIRST * NANOS) {
        series.addTimesUnixNano(time).addValues(value(query, time / NANOS));
      }
    }
    QueryResponse.Builder response = QueryResponse.newBuilder().setType("matrix");
    return series.getValuesCount() == 0 ? response.build() : response.addSeries(series).build();
  }

  private double value(String query, long unixSeconds) {
    if (query.contains("log_duration")) {
      return 900 + random.nextGaussian();
    }
    int errors = isFailing.test(unixSeconds) ? 150 : 0;
    return query.contains("STATUS_CODE_ERROR") ? errors + random.nextInt(3) : 300;
  }

  /** Backtests five-minute faults, one every 25 minutes, and returns the incidents' CSV rows. */
  private List<String> incidents(int faults, Function<FindRootCauseRequest, RootCause> analysis)
      throws IOException {
    isFailing =
        time -> time > FAULT && time < FAULT + faults * 1_500L && (time - FAULT) % 1_500 < 300;
    console.api.answerBy(MetricServiceGrpc.getQueryMethod(), request -> List.of(respond(request)));
    console.api.answerBy(
        CorrelationServiceGrpc.getFindRootCauseMethod(),
        request -> {
          analyses.add(request);
          return List.of(
              FindRootCauseResponse.newBuilder().setRootCause(analysis.apply(request)).build());
        });
    Path file = directory.resolve("incidents.csv");
    assertThat(console.run("backtest", "--incidents", file.toString()))
        .as(console.err())
        .isEqualTo(ExitStatus.FOUND);
    return Files.readAllLines(file).stream().skip(1).toList();
  }

  private static RootCause ledger(boolean isWeak) {
    return RootCause.newBuilder()
        .setWeak(isWeak)
        .addSuspects(Suspect.newBuilder().setService("ledger").setEvidence("Calls fail."))
        .addSuspects(Suspect.newBuilder().setService("shop"))
        .build();
  }

  @Test
  void incidents_haveTheSuspectsOfTheAnalysis_orTheOriginWithoutTraces() throws IOException {
    List<String> rows =
        incidents(
            3,
            _ ->
                analyses.size() == 3
                    ? RootCause.getDefaultInstance()
                    : ledger(analyses.size() == 2));

    assertThat(rows).hasSize(3);
    assertThat(rows.get(0)).endsWith(",shop,errors: buy <b>,shop,detector,shop");
    assertThat(rows.get(1)).endsWith(",ledger,Calls fail.,shop,weak_analysis,ledger;shop");
    assertThat(rows.get(2)).endsWith(",ledger,Calls fail.,shop,analysis,ledger;shop");
    assertThat(console.out()).contains("ledger, shop", "Source detector:");
    FindRootCauseRequest oldest = analyses.getLast();
    assertThat(oldest.getService()).isEqualTo("shop");
    assertThat(oldest.getRange().getStartUnixNano() / NANOS).isBetween(FAULT - 30, FAULT + 30);
    assertThat(oldest.getRange().getEndUnixNano() / NANOS).isBetween(FAULT + 270, FAULT + 330);
    assertThat(oldest.getBaseline().getEndUnixNano() / NANOS).isBetween(FAULT - 90, FAULT - 30);
  }

  @Test
  void manyIncidents_onlyTheLatestAreAnalysed() throws IOException {
    List<String> rows = incidents(55, _ -> ledger(false));

    assertThat(analyses).hasSize(ServerCauses.ANALYSES_MAX);
    assertThat(rows.getFirst()).contains(",detector,");
    assertThat(rows.getLast()).contains(",analysis,");
    assertThat(console.err()).contains("covers the latest 50 of");
  }

  @Test
  void failedAnalysis_isNotRepeated_andTheIncidentsAreStillWritten() throws IOException {
    List<String> rows =
        incidents(
            2,
            _ -> {
              throw Status.UNAVAILABLE.asRuntimeException();
            });

    assertThat(analyses).hasSize(1);
    assertThat(rows).hasSize(2).allMatch(row -> row.endsWith(",detector,shop"));
    assertThat(console.err()).contains("root-cause analysis failed");
  }

  @Test
  void storedSteps_getFaults_andTheTablesListDetections() throws IOException {
    console.api.answerBy(MetricServiceGrpc.getQueryMethod(), request -> List.of(respond(request)));
    Path page = directory.resolve("page.html");

    int status = console.run("backtest", "--candidate", "alone=5.0", "--html", page.toString());

    assertThat(status).as(console.err()).isEqualTo(ExitStatus.FOUND);
    assertThat(console.outLines().getFirst()).contains("in the last 2.0 days; seed 1");
    assertThat(console.out())
        .contains("candidate: median delay")
        .contains("20 % more calls fail", "root cause named");
    String all =
        console
            .out()
            .lines()
            .filter(line -> line.startsWith("all services"))
            .findFirst()
            .orElse("");
    assertThat(all).contains("100 %");
    assertThat(Files.readString(page)).contains("<td>all services</td><td>100 %</td>");
  }

  @Test
  void promotedModel_isTheOneTested() {
    useModel("alone=1000,together=1000");
    console.api.answerBy(MetricServiceGrpc.getQueryMethod(), request -> List.of(respond(request)));

    assertThat(console.run("backtest", "--candidate", "standard")).isEqualTo(ExitStatus.FOUND);

    assertThat(console.out())
        .contains("active model alone=1000,together=1000", "active: found")
        .containsPattern("all services +0 % +0.00 +100 %");
  }

  @Test
  void emptyServer_isReported() {
    console.api.answer(MetricServiceGrpc.getQueryMethod(), QueryResponse.getDefaultInstance());
    assertThat(console.run("backtest")).isEqualTo(ExitStatus.NOT_FOUND);
    assertThat(console.err()).contains("no spans to train on");
  }

  @Test
  void invalidCandidate_isRejected() {
    assertThat(console.run("backtest", "--candidate", "alone=x")).isEqualTo(ExitStatus.WRONG_USAGE);
    assertThat(console.err()).contains("'alone=x' (expected: alone=N, together=N or steps=N");
  }
}

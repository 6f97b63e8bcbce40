package io.heliograph.cli.prometheus;

import static io.heliograph.cli.prometheus.FakePrometheus.messages;
import static io.heliograph.cli.prometheus.FakePrometheus.number;
import static io.heliograph.cli.prometheus.FakePrometheus.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.UnknownFieldSet;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.heliograph.cli.Console;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.Notices;
import io.heliograph.cli.prometheus.SourceSeries.Item;
import io.heliograph.cli.prometheus.SourceSeries.Kind;
import io.heliograph.cli.prometheus.TargetItems.Point;
import io.heliograph.cli.text.Terminal;
import io.heliograph.cli.transfer.ImportSource;
import io.heliograph.cli.transfer.ImportSource.Batch;
import io.heliograph.cli.transfer.ImportSource.Count;
import io.heliograph.cli.transfer.Retries;
import io.heliograph.cli.transfer.TransferException;
import io.heliograph.client.HeliographClient;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.SeriesMatcher;
import io.heliograph.promql.series.Staleness;
import io.heliograph.promql.syntax.Parser;
import io.heliograph.snappy.Snappy;
import io.heliograph.testkit.tls.TestCa;
import io.heliograph.testkit.tls.TestCertificate;
import io.heliograph.wire.Slice;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Reading a Prometheus in bounded steps. PrometheusImportIT tests whole imports. */
class PrometheusSourceTest {

  private static final long NOW = Console.NOW.toEpochMilli();
  private static final long MINUTE = 60_000;

  private final Console console = new Console();
  private final HeliographClient target = console.api.client(HeliographClient.Options.DEFAULT);
  private final StringWriter notices = new StringWriter();

  @Command
  private static final class Options {
    @CommandLine.Option(names = "--append")
    @SuppressWarnings("UnusedVariable") // PrometheusOptions reads it from the parse result.
    boolean isAppending;

    @Mixin final Retries retries = new Retries();

    @Mixin
    final PrometheusOptions prometheus =
        new PrometheusOptions(
            new Environment(
                Terminal.NONE,
                () -> Console.NOW,
                _ -> Optional.empty(),
                HeliographClient::connect));
  }

  @AfterEach
  void close() {
    console.close();
  }

  private Options parse(String... arguments) {
    Options options = new Options();
    new CommandLine(options).setErr(new PrintWriter(notices)).parseArgs(arguments);
    return options;
  }

  private ImportSource open(String url, String... arguments) {
    Options options = parse(arguments);
    return options.prometheus.open(
        url, target, options.retries, new Notices(new PrintWriter(notices)));
  }

  /** Three hours of a metric that needs several steps of 4 KB, and of some that share one. */
  private static FakePrometheus filled(HttpServer server, Optional<String> authorization)
      throws IOException {
    FakePrometheus prometheus = new FakePrometheus(server, authorization);
    for (String name : List.of("a", "b.c|d", "bxc", "wide", "wide", "wide", "wide", "z")) {
      int step = name.equals("wide") ? 1 : 10;
      prometheus.series.put(
          Labels.of(Map.of("__name__", name, "i", "" + prometheus.series.size())),
          new ConcurrentSkipListSet<>(
              LongStream.range(0, 180 / step)
                  .mapToObj(i -> NOW / MINUTE * MINUTE - i * step * MINUTE)
                  .toList()));
    }
    return prometheus;
  }

  private ImportSource inSmallSteps(
      FakePrometheus prometheus, long endMillis, String... selectors) {
    Retries retries = parse().retries;
    PrometheusConnection connection =
        new PrometheusConnection(
            "http://127.0.0.1:" + prometheus.port(),
            Map.of(),
            HttpsURLConnection.getDefaultSSLSocketFactory());
    return new PrometheusSource(
        new PrometheusSource.Selection("", new Period(NOW - 600 * MINUTE, endMillis), 4_000, false),
        new PrometheusHistory(
            connection,
            Stream.of(selectors).map(one -> Parser.parseSelector(one).matchers()).toList(),
            List.of(),
            retries),
        new TargetItems(target, retries),
        () -> Console.NOW,
        _ -> {});
  }

  private static List<Batch> batches(ImportSource source, String position) throws Exception {
    var _ = source.start(position);
    List<Batch> batches = new ArrayList<>();
    for (Optional<Batch> next = source.next(); next.isPresent(); next = source.next()) {
      batches.add(next.get());
    }
    return batches;
  }

  private static List<String> written(List<Batch> batches) throws IOException {
    List<String> samples = new ArrayList<>();
    for (Batch batch : batches) {
      UnknownFieldSet request = UnknownFieldSet.parseFrom(Snappy.decode(batch.body(), 1 << 26));
      for (UnknownFieldSet series : messages(request, 1)) {
        Map<String, String> labels = new HashMap<>();
        messages(series, 1).forEach(label -> labels.put(text(label, 1), text(label, 2)));
        messages(series, 2).forEach(one -> samples.add(Labels.of(labels) + "@" + number(one, 2)));
      }
    }
    assertThat(samples).hasSize((int) batches.stream().mapToLong(Batch::items).sum());
    return samples;
  }

  private static List<String> all(FakePrometheus prometheus) {
    return prometheus.series.entrySet().stream()
        .flatMap(series -> series.getValue().stream().map(time -> series.getKey() + "@" + time))
        .sorted()
        .toList();
  }

  @Test
  void steps_areBounded_andSendEachSampleOnce_despiteFaultsAndOverlappingSelectors()
      throws Exception {
    try (FakePrometheus prometheus = filled(HttpServer.create(), Optional.empty())) {
      ImportSource source = inSmallSteps(prometheus, NOW, "{i=~\".+\"}", "z");
      String start = source.start("");
      prometheus.faults.addAll(List.of(FakePrometheus.Fault.values()));

      assertThat(written(batches(source, start)).stream().sorted()).isEqualTo(all(prometheus));
      assertThat(prometheus.largestResponseSamples.get()).isLessThanOrEqualTo(4_000 / 16);
      assertThat(notices.toString()).contains("/api/v1/read: HTTP 503", "retrying");
    }
  }

  @Test
  void resume_afterAnyBatch_sendsTheRestOfTheOriginalRange() throws Exception {
    try (FakePrometheus prometheus = filled(HttpServer.create(), Optional.empty())) {
      List<Batch> first = batches(inSmallSteps(prometheus, NOW, "{i=~\".+\"}"), "");
      assertThat(first).as("three windows, one of them in four steps").hasSize(6);

      for (int done = 1; done <= first.size(); done++) {
        ImportSource later = inSmallSteps(prometheus, NOW - 60 * MINUTE, "{i=~\".+\"}");
        List<Batch> both = new ArrayList<>(first.subList(0, done));
        both.addAll(batches(later, first.get(done - 1).end()));
        assertThat(written(both).stream().distinct().sorted()).isEqualTo(all(prometheus));
        assertThat(both)
            .as("at most one metric's window is repeated")
            .hasSizeLessThan(first.size() + 3);
      }
    }
  }

  @Test
  void source_withMutualTlsAndAPassword_isRead(@TempDir Path directory) throws Exception {
    TestCa ca = TestCa.create("ca");
    HttpsServer server = HttpsServer.create();
    server.setHttpsConfigurator(
        new HttpsConfigurator(ca.context(ca.server("127.0.0.1"))) {
          @Override
          public void configure(HttpsParameters parameters) {
            SSLParameters mutual = getSSLContext().getDefaultSSLParameters();
            mutual.setNeedClientAuth(true);
            parameters.setSSLParameters(mutual);
          }
        });
    TestCertificate.PemFiles client = ca.client("importer").write(directory, "client");
    String[] options = {
      "--since=5h",
      "--source-ca-file=" + ca.write(directory, "ca"),
      "--source-certificate-file=" + client.certificate(),
      "--source-key-file=" + client.key(),
      "--source-user=ann",
      "--source-password-file=" + Files.writeString(directory.resolve("password"), "a b\n"),
      "--append"
    };
    try (FakePrometheus prometheus = filled(server, Optional.of("Basic YW5uOmEgYg=="))) {
      String url = "https://127.0.0.1:" + prometheus.port() + "/";

      assertThat(written(batches(open(url, options), ""))).hasSameSizeAs(all(prometheus));
      assertThatThrownBy(() -> open(url).start(""))
          .isInstanceOf(TransferException.class)
          .hasMessageContaining("check the URL and the --source options");
      options[4] = "--source-user=bob";
      assertThatThrownBy(() -> open(url, options).start("")).hasMessageContaining("HTTP 401");
    }
  }

  @Test
  void token_isSent_andARangeWithoutSamplesIsAnError(@TempDir Path directory) throws Exception {
    String token = "--source-token-file=" + Files.writeString(directory.resolve("token"), "t\n");
    try (FakePrometheus prometheus = filled(HttpServer.create(), Optional.of("Bearer t"))) {
      assertThatThrownBy(
              () -> open("http://127.0.0.1:" + prometheus.port(), token, "--until=4h").start(""))
          .hasMessageContaining("has no matching samples");
    }
  }

  @Test
  void comparison_isNotMisledByOtherSamples_orByThoseThatArrivedAfterTheImport() {
    Labels up = Labels.of("__name__", "up");
    long old = NOW - Duration.ofHours(1).toMillis();
    List<Item> imported =
        List.of(
            item(old, 1),
            item(old + 1, Staleness.MARKER),
            item(NOW - 9, Double.NaN),
            item(NOW - 8, 1));
    RecentItems recent = new RecentItems();
    Period period = new Period(old, NOW);
    recent.add(
        new Steps.Step(
            List.of(new SourceSeries(up, imported)), period, false, new Steps.Position(period, "")),
        NOW);
    Comparison comparison = new Comparison(recent);

    comparison.add(
        List.of(
            new SourceSeries(
                up, Stream.concat(imported.stream(), Stream.of(item(NOW - 1, 1))).toList())),
        Map.of(
            up,
            Set.of(
                new Point(old, 1),
                new Point(old + 1, Double.NaN),
                new Point(old + 2, 1),
                new Point(NOW - 9, Double.NaN))));

    assertThat(comparison.counts())
        .containsExactly(
            new Count("float samples", 4, 2),
            new Count("up, first missing at 2023-11-14T21:13:20.501Z", 4, 2));
  }

  @Test
  void tenant_isSent_andTheConfigurationIsOptional() throws Exception {
    try (FakePrometheus mimir = filled(HttpServer.create(), Optional.empty())) {
      mimir.tenant = Optional.of("shop");
      String url = "http://127.0.0.1:" + mimir.port();

      assertThatThrownBy(() -> open(url).start("")).hasMessageContaining("--source-tenant");
      assertThat(written(batches(open(url, "--source-tenant=shop", "--since=5h", "--append"), "")))
          .hasSameSizeAs(all(mimir));
      assertThat(open(url, "--source-tenant=a").identity()).isNotEqualTo(open(url).identity());
    }
  }

  @Test
  void droppedLabel_isRemovedOnlyWhereItIsTheExternalOne() throws Exception {
    try (FakePrometheus prometheus = filled(HttpServer.create(), Optional.empty())) {
      prometheus.configuration =
          "{\"yaml\":\"global:\\n  external_labels:\\n    i: \\\"0\\\"\\n\"}";
      String url = "http://127.0.0.1:" + prometheus.port();

      assertThat(written(batches(open(url, "--drop-label=i", "--since=5h", "--append"), "")))
          .hasSameSizeAs(all(prometheus))
          .noneMatch(sample -> sample.contains("i=\"0\""))
          .anyMatch(sample -> sample.contains("i=\"1\""));
      assertThatThrownBy(() -> open(url, "--drop-label=j").start(""))
          .hasMessageContaining("no external label 'j'");
    }
  }

  @Test
  void selectors_matchSeriesWithTheirExternalLabels() {
    Labels external = Labels.of("c", "e.u");
    for (String operator : List.of("=", "!=", "=~", "!~")) {
      for (String value : List.of("e.u", "us", "", ".+", "us|")) {
        var selector = Parser.parseSelector("up{c" + operator + "'" + value + "'}").matchers();
        var sent = new SourceConfiguration(external, false).stored(selector);
        for (String own : List.of("", "e.u", "exu", "us")) {
          Labels stored = Labels.of("__name__", "up").with("c", own);
          assertThat(sent.stream().anyMatch(one -> new SeriesMatcher(one).matches(stored)))
              .as("%s on %s", selector, stored)
              .isEqualTo(new SeriesMatcher(selector).matches(external.with(stored)));
        }
      }
    }
  }

  @Test
  void overlap_isSkipped_butNotGapsOrOtherClusters() {
    Labels own = Labels.of(Map.of("__name__", "a_bucket", "le", "1.0", "c", "eu"));

    assertThat(sent(own, own, 10, 20, 60))
        .as("remote write with a gap")
        .containsExactly("30", "40", "50");
    assertThat(sent(own, own, -10, 0)).as("the previous step").hasSize(6);
    assertThat(sent(own, own, 43, 53, 63)).as("another scraper").containsExactly("10", "20", "30");
    assertThat(sent(own, own.with("c", "").with("le", "1"), 43, 53, 63))
        .containsExactly("10", "20", "30", "stale 43");
    assertThat(sent(own, own.with("c", "us"), 43, 53, 63)).hasSize(6);
    assertThat(sent(own.with("otel_scope_name", "a"), own.with("otel_scope_name", "b"), 43, 53))
        .hasSize(6);
  }

  /** The source has samples at 10, 20 and so on to 60. */
  private static List<String> sent(Labels source, Labels target, long... targetTimes) {
    SourceSeries series =
        new SourceSeries(
            source, LongStream.rangeClosed(1, 6).mapToObj(i -> item(10 * i, 1)).toList());
    Period period = new Period(1, 70);
    Steps.Step step =
        new Steps.Step(List.of(series), period, false, new Steps.Position(period, ""));
    Set<Point> points =
        Set.copyOf(LongStream.of(targetTimes).mapToObj(time -> new Point(time, 1)).toList());
    return new LiveOverlap(step, Map.of(target, points), Labels.of("c", "eu"))
        .missing(series).items().stream()
            .map(item -> (Staleness.isMarker(item.value()) ? "stale " : "") + item.unixMillis())
            .toList();
  }

  private static Item item(long unixMillis, double value) {
    return new Item(Kind.FLOAT, unixMillis, value, new Slice());
  }
}

package io.heliograph.bench.race;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.Lists;
import com.google.common.io.Closer;
import com.google.common.io.Resources;
import io.heliograph.bench.data.Otlpload;
import io.heliograph.bench.data.Signal;
import io.heliograph.bench.process.MeasuredProcess;
import io.heliograph.bench.process.ServerCommandLine;
import io.heliograph.bench.result.Section;
import io.heliograph.bench.server.ServerUnderTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;

/**
 * Runs the queries of Kubernetes dashboards on Heliograph and on VictoriaMetrics, as a {@link
 * QueryRace} does, and compares their values. The servers are not restarted, so the series are
 * active. Confined to one thread.
 */
public final class KubernetesRace {

  private static final PeerProgram PEER = PeerProgram.VICTORIA_METRICS;
  private static final int SERIES_PER_POD = 200;
  private static final int SCRAPE_SECONDS = 30;
  private static final int SCRAPES = 30;
  private static final int DEPLOY_SCRAPE = 10;

  /** The servers define rates differently at the start of a series, so these follow the deploy. */
  private static final int COMPARED_SCRAPES = 10;

  private final ServerCommandLine command;
  private final Otlpload otlpload;
  private final RaceOptions options;
  private final int pods;

  public KubernetesRace(
      ServerCommandLine command, Otlpload otlpload, RaceOptions options, int pods) {
    this.command = command;
    this.otlpload = otlpload;
    this.options = options;
    this.pods = pods;
  }

  /**
   * Fills both servers in an empty directory, and measures them once they are idle. Heliograph has
   * then ended its warm-up.
   *
   * @param isOtlp whether Heliograph gets OTLP; the peer always gets remote write
   * @param isHeldOut whether to run the queries that were not used in tuning
   */
  public QueryRace.Results run(Path directory, boolean isOtlp, boolean isHeldOut)
      throws IOException, InterruptedException {
    PEER.requireInstalled();
    // VictoriaMetrics hides the last 30 seconds.
    long end =
        Instant.now().truncatedTo(ChronoUnit.MINUTES).minus(Duration.ofMinutes(1)).getEpochSecond();
    SecondRange range = lastScrapes(SCRAPES, end);
    try (Closer running = Closer.create()) {
      ServerUnderTest heliograph =
          ServerUnderTest.start(command, directory.resolve("heliograph"), List.of());
      running.register(heliograph::close);
      heliograph.awaitCaughtUp();
      Competitor ours = Competitor.of(heliograph, Signal.METRICS);
      Competitor peer = Competitor.start(PEER, Signal.METRICS, directory.resolve(PEER.program()));
      running.register(peer.process()::close);

      String destination =
          isOtlp ? "-url=" + heliograph.prometheusApi() + "/otlp/v1/metrics" : ours.destination();
      String pod = fill(destination, isOtlp, range, directory);
      var _ = fill(peer.destination(), false, range, directory);
      heliograph.awaitAllApplied();
      return measure(queries(pod, isHeldOut), range, QueryRace.prepared(List.of(ours, peer)));
    }
  }

  private static SecondRange lastScrapes(int count, long end) {
    return new SecondRange(end - (count - 1L) * SCRAPE_SECONDS, end);
  }

  /** Sends all scrapes, and returns the name of a running pod. */
  private String fill(String destination, boolean isOtlp, SecondRange range, Path directory)
      throws IOException, InterruptedException {
    System.err.println("kubernetes: sending with " + destination);
    List<String> arguments =
        List.of(
            "kubernetes",
            "-seed=" + options.seed(),
            "-pods=" + pods,
            "-namespaces=" + Math.max(5, pods / 100),
            "-start=" + range.first(),
            "-interval=" + SCRAPE_SECONDS + "s",
            "-to=" + SCRAPES,
            "-batch=10",
            "-deploy-at=" + DEPLOY_SCRAPE,
            "-otlp=" + isOtlp,
            destination);
    try (MeasuredProcess generator = otlpload.start(arguments, directory.resolve("otlpload.out"))) {
      return generator.awaitOutput().strip();
    }
  }

  private static List<RaceQuery> queries(String pod, boolean isHeldOut) throws IOException {
    String file = isHeldOut ? "kubernetes-held-out.txt" : "kubernetes-queries.txt";
    List<String> lines =
        Resources.readLines(Resources.getResource(KubernetesRace.class, file), UTF_8).stream()
            .filter(line -> !line.isEmpty() && !line.startsWith("#"))
            .toList();
    return Lists.partition(lines, 3).stream()
        .map(query ->
            new RaceQuery(
                query.getFirst(),
                query.getLast().replace("$pod", pod),
                query.get(1).equals("range") ? SCRAPE_SECONDS : RaceQuery.INSTANT))
        .toList();
  }

  private QueryRace.Results measure(
      List<RaceQuery> queries, SecondRange range, List<Competitor> servers)
      throws InterruptedException {
    String title =
        String.format(
            Locale.ROOT,
            "PromQL, %,d active series of %d minutes",
            pods * SERIES_PER_POD,
            SCRAPES * SCRAPE_SECONDS / 60);
    Section first = race(queries, range, servers, false).section(title, "≥ 1x");
    Section repeated = race(queries, range, servers, true).section(title, "≥ 1.5x");
    ValueTable values = new ValueTable(servers);
    for (RaceQuery query : queries) {
      values.add(query, query.isInstant() ? range : lastScrapes(COMPARED_SCRAPES, range.last()));
    }
    return new QueryRace.Results(first, List.of(repeated, values.section()));
  }

  private RaceTable race(
      List<RaceQuery> queries, SecondRange range, List<Competitor> servers, boolean isRepeated)
      throws InterruptedException {
    RaceTable table = new RaceTable("≥ 0.5x");
    for (RaceQuery query : queries) {
      table.add(
          query.name(),
          QueryRace.costs(options, Signal.METRICS, query, range, servers, table, isRepeated));
    }
    return table;
  }
}

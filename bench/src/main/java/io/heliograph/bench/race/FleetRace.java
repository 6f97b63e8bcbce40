package io.heliograph.bench.race;

import io.heliograph.bench.data.Signal;
import io.heliograph.bench.result.Figure;
import io.heliograph.bench.result.Section;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Runs a {@link QueryRace} on 600 services at the full rate of the capacity plan. It compares CPU
 * time without Heliograph's caches, and the values. Confined to one thread.
 */
public final class FleetRace {

  /** The duration of the data at scale 1. */
  private static final int SECONDS = 30;

  /** Anomaly detection would add its background work to the CPU time of the queries. */
  private static final List<String> SETTINGS =
      List.of(
          "--set=query.column-cache-size=0",
          "--set=query.result-cache-size=0",
          "--set=detection.enabled=false");

  /** Sorts after all services, so that a table in their order has no block to read for it. */
  private static final String ABSENT_SERVICE = "zz-absent";

  private final QueryRace race;
  private final RaceOptions options;
  private final Signal signal;

  /**
   * @param signal traces or logs
   */
  public FleetRace(QueryRace race, RaceOptions options, Signal signal) {
    this.race = race;
    this.options = options;
    this.signal = signal;
  }

  /**
   * The results of one signal.
   *
   * @param hasEqualValues whether each query selected something, and the same as on the peers
   */
  public record Results(QueryRace.Results tables, boolean hasEqualValues) {}

  /**
   * Runs the held-out queries, or those for tuning.
   *
   * @param directory as for {@link QueryRace#withServers}
   */
  public Results run(boolean isHeldOut, Path directory) throws IOException, InterruptedException {
    List<FleetQuery> queries =
        FleetQuery.read(signal, isHeldOut).stream()
            .filter(query -> query.name().contains(options.only()))
            .toList();
    QueryRace.Contents contents =
        new QueryRace.Contents(
            SETTINGS,
            // The last traces have spans that start after the end.
            end -> new SecondRange(start(end), end + 60),
            (workload, end, servers) ->
                workload.sendFleet(
                    signal, new SecondRange(start(end), start(end) + seconds()), servers));
    return race.withServers(
        signal, contents, directory, (range, servers) -> measure(queries, range, servers));
  }

  private long seconds() {
    return Math.max(1, Math.round(SECONDS * options.scale()));
  }

  /** The data starts at a full minute, so that the steps of all servers are aligned. */
  private long start(long end) {
    return end - Math.ceilDiv(seconds(), 60) * 60;
  }

  private Results measure(List<FleetQuery> queries, SecondRange range, List<Competitor> servers)
      throws IOException, InterruptedException {
    RaceTable first = race.noted(new RaceTable("≥ 0.5x"), signal, SETTINGS);
    for (FleetQuery query : queries) {
      first.add(query.name(), race.costs(signal, query.query(), range, servers, first, false));
    }
    RaceTable oneService = race.noted(RaceTable.ofCpuTime(), signal, SETTINGS);
    RaceTable allServices = RaceTable.ofCpuTime();
    List<Figure> perRow = new ArrayList<>();
    FleetValues values = new FleetValues(signal, range, servers);
    for (FleetQuery query : queries) {
      RaceTable table = query.service().isPresent() ? oneService : allServices;
      Map<String, RaceTable.Cost> costs =
          race.costs(signal, query.query(), range, servers, table, true);
      table.add(query.name(), costs);
      if (query.service().isPresent()) {
        perRow.addAll(costsPerRow(query, costs, range, servers));
      }
      values.add(query.query());
    }
    List<Section> repeated =
        List.of(
            oneService.section(title() + ": one service, by CPU time", "≥ 1.5x"),
            allServices.section(title() + ": all services, by CPU time", "≥ 1.5x"),
            new Section(
                "CPU time per row of the service",
                perRow,
                List.of(
                    "A peer's time per row excludes its fixed cost. Heliograph's includes it.")),
            values.section());
    return new Results(
        new QueryRace.Results(first.section(title(), "≥ 1x"), repeated), !values.hasFailed());
  }

  private String title() {
    return String.format(
        Locale.ROOT,
        "%s, %,d seconds of 600 services",
        signal == Signal.LOGS ? "LogQL" : "TraceQL",
        seconds());
  }

  private List<Figure> costsPerRow(
      FleetQuery query,
      Map<String, RaceTable.Cost> costs,
      SecondRange range,
      List<Competitor> servers)
      throws IOException, InterruptedException {
    double rows = rowsOf(query.service().orElseThrow(), range, servers.getFirst());
    List<Figure> figures = new ArrayList<>(List.of(Figure.of("rows", query.name(), rows, "")));
    for (Competitor server : servers) {
      RaceTable.Cost cost = costs.get(server.title());
      if (cost == null) {
        continue;
      }
      double millis = cost.cpuMillis();
      if (!server.title().equals(Competitor.HELIOGRAPH)) {
        double fixedMillis = fixedCpuMillis(query, range, server);
        figures.add(Figure.of(server.title() + ", fixed ms", query.name(), fixedMillis, ""));
        millis -= fixedMillis;
      }
      // The noise of the fixed cost can exceed the cost of a few rows.
      double nanos = millis > 0 && rows > 0 ? millis * 1e6 / rows : Double.NaN;
      figures.add(Figure.of(server.title() + ", ns per row", query.name(), nanos, ""));
    }
    return figures;
  }

  private double rowsOf(String service, SecondRange range, Competitor heliograph)
      throws IOException {
    String text =
        signal == Signal.LOGS
            ? "sum(count_over_time({service_name=\"" + service + "\"} [$range]))"
            : "{ resource.service.name = \"" + service + "\" } | count_over_time()";
    RaceQuery count = new RaceQuery("rows", text, RaceQuery.INSTANT);
    byte[] response = heliograph.request(signal, count, range).send();
    return ResultValues.ofHeliograph(count, response).values().stream().reduce(0.0, Double::sum);
  }

  /** The CPU time of the same query for a service that does not exist. */
  private double fixedCpuMillis(FleetQuery query, SecondRange range, Competitor peer)
      throws IOException, InterruptedException {
    HttpQuery request = peer.request(signal, query.forService(ABSENT_SERVICE), range);
    Duration period = options.round().multipliedBy(QueryRace.ROUNDS);
    Latencies latencies = new Latencies(peer);
    var _ = latencies.recordUnchecked(request.withoutCache(), period);
    return latencies.meanCpuMillis();
  }
}

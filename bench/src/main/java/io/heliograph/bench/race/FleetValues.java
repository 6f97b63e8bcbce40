package io.heliograph.bench.race;

import io.heliograph.bench.data.Signal;
import io.heliograph.bench.result.Figure;
import io.heliograph.bench.result.Section;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Compares the values of Heliograph's responses with each peer's. Confined to one thread. */
final class FleetValues {

  /** Allows for sums of floats in another order. */
  private static final double ROUNDING = 1e-9;

  /** The documented error of a TraceQL percentile without the hint {@code exact}. */
  private static final double PERCENTILE_ERROR = 0.0906;

  private final Signal signal;
  private final SecondRange range;
  private final List<Competitor> servers;
  private final List<Figure> figures = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  /**
   * @param servers Heliograph, then the peers
   */
  FleetValues(Signal signal, SecondRange range, List<Competitor> servers) {
    this.signal = signal;
    this.range = range;
    this.servers = servers;
  }

  /** Runs a query on each server, and adds a row. A failure or a difference also adds a note. */
  void add(RaceQuery query) {
    try {
      Map<ResultValues.Key, Double> ours =
          ResultValues.ofHeliograph(query, send(servers.getFirst(), query));
      figures.add(Figure.of("values", query.name(), ours.size(), ""));
      if (ours.isEmpty()) {
        notes.add("**Heliograph selected nothing** for \"%s\".".formatted(query.name()));
      }
      for (Competitor peer : servers.subList(1, servers.size())) {
        if (isComparable(peer, query)) {
          byte[] response = send(peer, withExactPercentiles(query));
          add(query, peer, ResultDifference.of(ours, ResultValues.ofPeer(query, response)));
        }
      }
    } catch (IOException e) {
      notes.add("**The comparison failed** on \"%s\": %s".formatted(query.name(), e.getMessage()));
    }
  }

  private void add(RaceQuery query, Competitor peer, ResultDifference difference) {
    figures.add(
        Figure.of(peer.title() + ", difference in %", query.name(), percent(difference), ""));
    if (!isEqual(query, difference)) {
      notes.add(
          "**%s differs** on \"%s\": %d values are in both responses, and %d in only one."
              .formatted(peer.title(), query.name(), difference.common(), difference.unmatched()));
    }
  }

  private static double percent(ResultDifference difference) {
    if (difference.unmatched() > 0) {
      return 100;
    }
    return difference.largest() <= ROUNDING ? 0 : 100 * difference.largest();
  }

  static boolean isEqual(RaceQuery query, ResultDifference difference) {
    boolean isEstimate = query.sql().contains("quantile(");
    return difference.unmatched() == 0
        && difference.largest() <= (isEstimate ? PERCENTILE_ERROR : ROUNDING);
  }

  /** VictoriaTraces counts a span at its end time, and LogsQL has no exact percentiles. */
  private static boolean isComparable(Competitor peer, RaceQuery query) {
    return peer.title().equals(PeerProgram.VICTORIA_LOGS.title())
        ? !query.logsql().contains("quantile(")
        : !peer.title().equals(PeerProgram.VICTORIA_TRACES.title());
  }

  /**
   * Makes ClickHouse's percentiles exact, with the rank of TraceQL. The median of four values is
   * the second in TraceQL and the third in {@code quantileExact}, unless the level is just below.
   */
  private static RaceQuery withExactPercentiles(RaceQuery query) {
    String sql =
        query.sql().replaceAll("quantile(?:Exact)?\\(([0-9.]+)\\)", "quantileExact($1 - 1e-12)");
    return new RaceQuery(query.name(), query.text(), query.logsql(), sql, query.stepSeconds());
  }

  private byte[] send(Competitor server, RaceQuery query) throws IOException {
    return server.request(signal, query, range).withoutCache().send();
  }

  boolean hasFailed() {
    return !notes.isEmpty();
  }

  Section section() {
    return new Section("Values", figures, notes);
  }
}

package io.heliograph.bench.race;

/**
 * One query, in Heliograph's language for its signal and in the peer's. Immutable.
 *
 * @param name the name of its row in the results
 * @param text LogQL, TraceQL or PromQL; {@code $range} stands for the whole time range
 * @param logsql the same for VictoriaLogs or VictoriaTraces; empty for PromQL
 * @param sql the same for ClickHouse; empty for PromQL
 * @param stepSeconds the step of a range query, {@link #INSTANT} or {@link #SEARCH}
 */
record RaceQuery(String name, String text, String logsql, String sql, int stepSeconds) {

  static final int INSTANT = 0;

  /** Marks a search for the newest 20 traces or 100 log records. */
  static final int SEARCH = -1;

  /** A query that needs no translation. */
  RaceQuery(String name, String text, int stepSeconds) {
    this(name, text, "", "", stepSeconds);
  }

  boolean isInstant() {
    return stepSeconds == INSTANT;
  }

  boolean isSearch() {
    return stepSeconds == SEARCH;
  }
}

package io.heliograph.bench.firm;

/** Something that a large firm has many of, with its number. */
enum Dimension {
  /** Operations, pods, nodes, attribute names and deploys grow with these. */
  SERVICES(600),
  SERIES(2_000_000),
  METRIC_NAMES(5_000),
  LOG_STREAMS(15_000),
  LOG_PATTERNS(20_000),
  ERROR_GROUPS(3_000),
  /** Spans and log records of 64 kB, per million spans. */
  LARGE_ITEMS(1_000),
  RULES(2_000),
  SLOS(300),
  JOBS(500),
  /** The alerts that fire in the outage, apart from those of the rules and SLOs. */
  ALERTS(1_000),
  SILENCES(200),
  RECEIVERS(100),
  TEAMS(40),
  TOKENS(1_000),
  DASHBOARDS(500),
  INCIDENTS(5_000);

  final int full;

  Dimension(int full) {
    this.full = full;
  }
}

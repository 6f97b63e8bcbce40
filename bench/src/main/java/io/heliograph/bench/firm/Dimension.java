package io.heliograph.bench.firm;

import com.google.common.base.CaseFormat;

/** Something that a large firm has many of, with its number and a request that lists it. */
public enum Dimension {
  /** Operations, pods, nodes, attribute names and deploys grow with these. */
  SERVICES(600, "states"),
  SERIES(2_000_000, "/prometheus/api/v1/query?query=count(app_requests_total)"),
  METRIC_NAMES(5_000, "/prometheus/api/v1/label/__name__/values"),
  LOG_STREAMS(15_000, "logs/facets?field=k8s.container.name"),
  LOG_PATTERNS(20_000, "logs/patterns"),
  ERROR_GROUPS(3_000, "errors"),
  /** Spans and log records of 64 kB, per million spans. */
  LARGE_ITEMS(1_000, "logs?query=payload"),
  RULES(2_000, "/prometheus/api/v1/rules"),
  SLOS(300, "slos"),
  JOBS(500, "states"),
  /** The alerts that fire in the outage, apart from those of the rules and SLOs. */
  ALERTS(1_000, "/prometheus/api/v1/alerts"),
  SILENCES(200, "/prometheus/api/v1/alerts"),
  RECEIVERS(100, "documents?kind=alert-receiver"),
  TEAMS(40, "service-groups"),
  TOKENS(1_000, "tokens"),
  DASHBOARDS(500, "documents?kind=dashboard"),
  INCIDENTS(5_000, "incidents");

  final int full;

  /** In the form that {@link FirmApi#get} takes. */
  final String listPath;

  Dimension(int full, String listPath) {
    this.full = full;
    this.listPath = listPath;
  }

  /** The name on the command line, such as {@code metric-names}. */
  @Override
  public String toString() {
    return CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.LOWER_HYPHEN, name());
  }
}

package io.heliograph.cli.view;

import io.heliograph.api.v1.ConsumerDelay;
import io.heliograph.api.v1.Dependency;
import io.heliograph.api.v1.GetQueueDelayResponse;
import io.heliograph.api.v1.ListDependenciesResponse;
import io.heliograph.api.v1.NPlusOnePattern;
import io.heliograph.api.v1.RankStatementsResponse;
import io.heliograph.api.v1.RankedStatement;
import io.heliograph.api.v1.ServiceCalls;
import io.heliograph.api.v1.SpanMetrics;
import io.heliograph.api.v1.SubjectState;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.cli.query.DependencyReport;
import io.heliograph.cli.query.States;
import io.heliograph.cli.text.Completeness;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Listing;
import io.heliograph.cli.text.Page;
import io.heliograph.cli.text.Table;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Shows databases, queues and external hosts. */
public final class DependencyViews {

  /** The largest limit of ListDependencies. */
  public static final int LIMIT_MAX = 10_000;

  private DependencyViews() {}

  /** Prints the abnormal dependencies, and then the others, each by total time. */
  public static void list(
      ListDependenciesResponse response, States states, TimeRange range, Page page) {
    Listing list =
        new Listing(
            "dependencies",
            "~DEPENDENCY",
            "+PER SEC",
            ">ERRORS",
            ">P50",
            ">P99",
            "+TOTAL TIME",
            "~SERVICES",
            "~STATE");
    for (Dependency dependency : response.getDependenciesList()) {
      SpanTotals totals = new SpanTotals(dependency.getMetrics(), range);
      Stream<String> services =
          Stream.concat(
              dependency.getCallersList().stream().map(edge -> edge.getFrom().getName()),
              dependency.getConsumersList().stream().map(edge -> edge.getTo().getName()));
      Optional<SubjectState> abnormal = states.of(dependency.getNode()).filter(States::isAbnormal);
      list.row(
          abnormal.isPresent(),
          ServiceTables.node(dependency.getNode()),
          totals.rate(),
          totals.errors(),
          totals.p50(),
          totals.p99(),
          Formats.duration(dependency.getMetrics().getDurationNanos()),
          Listing.names(services.distinct().toList(), page),
          abnormal.map(ServiceTables::state).orElse(""));
    }
    page.list(list.withOptionalLastColumn().withTotal(response.getTotal()));
  }

  public static void print(DependencyReport report, TimeRange range, Page page) {
    Dependency dependency = report.metrics().getDependency();
    SpanTotals totals = new SpanTotals(dependency.getMetrics(), range);
    page.title(ServiceTables.node(dependency.getNode()));
    page.line(
        "%s calls per second, %s errors, p50 %s, p99 %s"
            .formatted(totals.rate(), totals.errors(), totals.p50(), totals.p99()));
    List<ServiceCalls> edges =
        Stream.concat(dependency.getCallersList().stream(), dependency.getConsumersList().stream())
            .toList();
    page.list(ServiceTables.calls(edges, _ -> Optional.empty(), range));
    report.delay().ifPresent(delay -> printDelay(delay, page));
    RankStatementsResponse ranking = report.statements();
    if (ranking.getPatternsCount() > 0) {
      page.title("N+1 patterns");
      page.table(patterns(ranking.getPatternsList()));
    }
    page.title(
        "statements by total time (%d of %d)"
            .formatted(ranking.getStatementsCount(), ranking.getTotal()));
    if (ranking.getSampled()) {
      page.line("estimated from a sample of " + Formats.count(ranking.getExaminedCalls(), "call"));
    }
    page.table(statements(ranking.getStatementsList(), range));
  }

  private static void printDelay(GetQueueDelayResponse response, Page page) {
    page.title("time from send to processing" + (response.getSampled() ? " (sampled)" : ""));
    if (response.getConsumersCount() == 0) {
      page.line(
          Completeness.nothing("no consumer span has a stored send span as its parent or link"));
      return;
    }
    Table table = new Table("~CONSUMER", "+MESSAGES MEASURED", ">P50", ">P90", ">P99");
    for (ConsumerDelay consumer : response.getConsumersList()) {
      SpanMetrics delay = consumer.getDelay();
      table.row(
          Formats.printable(consumer.getService()),
          Long.toString(delay.getStoredSpanCount()),
          Formats.duration(delay.getP50Nanos()),
          Formats.duration(delay.getP90Nanos()),
          Formats.duration(delay.getP99Nanos()));
    }
    page.table(table);
  }

  private static Table patterns(List<NPlusOnePattern> patterns) {
    Table table =
        new Table(
            "+TOTAL TIME", "+REQUESTS", "+CALLS", "EXAMPLE TRACE", "~OPERATION", "~STATEMENT");
    for (NPlusOnePattern pattern : patterns) {
      table.row(
          Formats.duration(Math.round(pattern.getDurationSeconds() * 1e9)),
          Long.toString(pattern.getRequestCount()),
          Long.toString(pattern.getCallCount()),
          pattern.getExample().getTraceId(),
          Formats.printable(pattern.getService() + " " + pattern.getOperation()),
          Formats.printable(pattern.getStatement()));
    }
    return table;
  }

  private static Table statements(List<RankedStatement> statements, TimeRange range) {
    Table table =
        new Table("+TOTAL TIME", ">SHARE", "+CALLS", ">ERRORS", ">P50", ">P99", "~STATEMENT");
    for (RankedStatement statement : statements) {
      SpanTotals totals = new SpanTotals(statement.getMetrics(), range);
      table.row(
          Formats.duration(statement.getMetrics().getDurationNanos()),
          SpanTotals.percent(statement.getDurationShare()),
          Long.toString(statement.getMetrics().getSpanCount()),
          totals.errors(),
          totals.p50(),
          totals.p99(),
          Formats.printable(statement.getText()));
    }
    return table;
  }
}

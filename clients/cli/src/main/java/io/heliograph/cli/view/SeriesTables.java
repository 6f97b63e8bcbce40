package io.heliograph.cli.view;

import io.heliograph.api.v1.SeriesExemplar;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Table;
import io.heliograph.cli.text.Terminal;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import java.util.List;
import java.util.stream.Stream;

/** Tables of OTLP series and exemplars. */
public final class SeriesTables {

  private SeriesTables() {}

  /** An empty table for the series of one metric. */
  public static Table ofMetric(Terminal terminal) {
    return table("~SERVICE", terminal);
  }

  /** Adds the newest points of a resource's series to a table from {@link #ofMetric}. */
  public static void add(ResourceMetrics resource, Table table, Terminal terminal) {
    String service = service(resource);
    metrics(resource).forEach(metric -> row(table, service, LastPoint.of(metric), terminal));
  }

  /** The newest points of the series that came from one resource. */
  static Table ofResource(List<ResourceMetrics> resources, Terminal terminal) {
    Table table = table("~METRIC", terminal);
    resources.stream()
        .flatMap(SeriesTables::metrics)
        .forEach(metric ->
            row(table, Formats.printable(metric.getName()), LastPoint.of(metric), terminal));
    return table;
  }

  static String service(ResourceMetrics resource) {
    return Formats.find(resource.getResource().getAttributesList(), "service.name");
  }

  private static Stream<Metric> metrics(ResourceMetrics resource) {
    return resource.getScopeMetricsList().stream()
        .flatMap(scope -> scope.getMetricsList().stream());
  }

  /** Creates a table. On a narrow terminal, the time and point count are omitted. */
  private static Table table(String subject, Terminal terminal) {
    return terminal.isNarrow()
        ? new Table(subject, "~ATTRIBUTES", ">LAST VALUE")
        : new Table(subject, "~ATTRIBUTES", ">LAST VALUE", "LAST POINT, UTC", ">POINTS");
  }

  private static void row(Table table, String subject, LastPoint last, Terminal terminal) {
    String attributes = Formats.attributes(last.attributes());
    if (terminal.isNarrow()) {
      table.row(subject, attributes, last.value());
    } else {
      table.row(
          subject,
          attributes,
          last.value(),
          Formats.timeMillis(last.timeUnixNanos()),
          Integer.toString(last.pointCount()));
    }
  }

  /** The exemplars of one trace, without a trace ID column. */
  static Table exemplars(List<SeriesExemplar> exemplars) {
    Table table = new Table("TIME, UTC", "~METRIC", ">VALUE", "SPAN");
    for (SeriesExemplar exemplar : exemplars) {
      table.row(
          Formats.timeMillis(exemplar.getTimeUnixNano()),
          Formats.printable(exemplar.getMetric()),
          value(exemplar),
          Formats.printable(exemplar.getSpanId()));
    }
    return table;
  }

  /** The exemplars of several traces. */
  static Table exemplarsOfTraces(List<SeriesExemplar> exemplars) {
    Table table = new Table("TIME, UTC", ">VALUE", "TRACE");
    for (SeriesExemplar exemplar : exemplars) {
      table.row(
          Formats.timeMillis(exemplar.getTimeUnixNano()),
          value(exemplar),
          Formats.printable(exemplar.getTraceId()));
    }
    return table;
  }

  private static String value(SeriesExemplar exemplar) {
    return switch (exemplar.getValueCase()) {
      case AS_DOUBLE -> Formats.number(exemplar.getAsDouble());
      case AS_INT -> Long.toString(exemplar.getAsInt());
      case VALUE_NOT_SET -> "";
    };
  }
}

package io.heliograph.cli.view;

import io.heliograph.api.v1.QueriedHistogram;
import io.heliograph.api.v1.QueriedSeries;
import io.heliograph.api.v1.QueryLogsRequest;
import io.heliograph.api.v1.QueryLogsResponse;
import io.heliograph.api.v1.QueryResponse;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.cli.text.Chart;
import io.heliograph.cli.text.Completeness;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Page;
import io.heliograph.cli.text.Table;
import io.heliograph.cli.text.ToolPage;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Prints the result of a PromQL or LogQL expression. An instant result is a table. A range result
 * is a chart on a terminal, one row per series for a model, and one row per value elsewhere.
 */
public final class QueriedValues {

  private static final int CHART_LINES = 8;
  private static final int MAX_CHART_COLUMNS = 100;

  /** The width reserved for the other columns in a table of charts. */
  private static final int OTHER_COLUMNS = 50;

  /** The number of values per series for a model, enough to see when a change began. */
  private static final int DIGEST_VALUES = 30;

  private final QueryResponse response;

  /** The timestamps of all series, so that the charts share one axis. */
  private final long[] times;

  public QueriedValues(QueryResponse response) {
    this(response, LongStream.empty());
  }

  /** The result of a LogQL metric query. The steps that a limit left unread are gaps. */
  public static QueriedValues of(QueryLogsRequest request, QueryLogsResponse response) {
    long step = request.getStepNanos();
    if (!response.getStatistics().hasCovered() || step == 0) {
      return new QueriedValues(response.getMetrics());
    }
    TimeRange range = request.getRange();
    long coveredFrom = response.getStatistics().getCovered().getStartUnixNano();
    // The server truncates the start to milliseconds.
    long first = range.getStartUnixNano() - range.getStartUnixNano() % 1_000_000;
    return new QueriedValues(
        response.getMetrics(),
        LongStream.iterate(
            first,
            time -> time < Math.min(coveredFrom, range.getEndUnixNano()),
            time -> time + step));
  }

  private QueriedValues(QueryResponse response, LongStream unreadTimes) {
    this.response = response;
    this.times =
        LongStream.concat(
                unreadTimes,
                response.getSeriesList().stream()
                    .flatMapToLong(
                        one -> valuesByTime(one).keySet().stream().mapToLong(Long::longValue)))
            .distinct()
            .sorted()
            .toArray();
  }

  /** Returns the number of values that a query should request: for a chart, one per column. */
  public static int valuesPerSeries(Page page) {
    int columns = page.terminal().columns();
    if (page instanceof ToolPage) {
      return DIGEST_VALUES;
    }
    return columns == 0 ? 60 : Math.clamp(columns - 20L, 20, MAX_CHART_COLUMNS);
  }

  public void print(Page page) {
    List<QueriedSeries> series = response.getSeriesList();
    if (response.getType().equals("string")) {
      page.line(Formats.printable(response.getText()));
    } else if (page instanceof ToolPage && times.length > 1) {
      printDigest(series, page);
    } else if (series.stream().allMatch(one -> count(one) <= 1)
        && (times.length <= 1 || !Completeness.isPartial())) {
      page.table(latest(series));
    } else if (page.terminal().columns() == 0) {
      page.table(all(series));
    } else if (series.size() == 1 && series.getFirst().getValuesCount() > 0) {
      printLargeChart(series.getFirst(), page);
    } else {
      page.table(charts(series, page.terminal().columns()));
    }
  }

  private static int count(QueriedSeries series) {
    return series.getValuesCount() + series.getHistogramsCount();
  }

  private static Table latest(List<QueriedSeries> series) {
    Table table = new Table("~SERIES", ">VALUE");
    for (QueriedSeries one : series) {
      one.getValuesList().forEach(value -> table.row(name(one), Formats.number(value)));
      one.getHistogramsList().forEach(histogram -> table.row(name(one), text(histogram)));
    }
    return table;
  }

  private static Table all(List<QueriedSeries> series) {
    Table table = new Table("TIME, UTC", "SERIES", ">VALUE");
    // All series have the same steps, so each time is formatted once.
    Map<Long, String> texts = new HashMap<>();
    LongFunction<String> time = nanos -> texts.computeIfAbsent(nanos, Formats::timeMillis);
    for (QueriedSeries one : series) {
      String name = name(one);
      table.rows(() ->
          IntStream.range(0, one.getValuesCount())
              .mapToObj(i ->
                  List.of(
                      time.apply(one.getTimesUnixNano(i)),
                      name,
                      Formats.number(one.getValues(i)))));
      table.rows(() ->
          one.getHistogramsList().stream()
              .map(histogram ->
                  List.of(time.apply(histogram.getTimeUnixNano()), name, text(histogram))));
    }
    return table;
  }

  /** Prints a row per series: the minimum, the maximum, then the values in time order. */
  private void printDigest(List<QueriedSeries> series, Page page) {
    page.line(
        "%s times from %s to %s UTC; - stands for no value"
            .formatted(
                times.length,
                Formats.timeMillis(times[0]),
                Formats.timeMillis(times[times.length - 1])));
    Table table = new Table("SERIES", "MIN", "MAX", "VALUES");
    for (QueriedSeries one : series) {
      Chart chart = new Chart(values(one));
      table.row(
          name(one),
          Formats.number(chart.range().getMin()),
          Formats.number(chart.range().getMax()),
          chart
              .values()
              .mapToObj(value -> Double.isNaN(value) ? "-" : Formats.number(value))
              .collect(Collectors.joining(" ")));
    }
    page.table(table);
  }

  private Table charts(List<QueriedSeries> series, int columns) {
    Table table = new Table("~SERIES", "", ">MIN", ">MAX", ">LAST");
    int chartColumns = Math.clamp(columns - OTHER_COLUMNS, 16, MAX_CHART_COLUMNS);
    for (QueriedSeries one : series) {
      Chart chart = new Chart(values(one));
      table.row(
          name(one),
          chart.fitted(chartColumns).lines(1).getFirst(),
          Formats.number(chart.range().getMin()),
          Formats.number(chart.range().getMax()),
          Formats.number(last(one)));
    }
    return table;
  }

  private void printLargeChart(QueriedSeries series, Page page) {
    Chart chart = new Chart(values(series)).fitted(valuesPerSeries(page));
    page.title(name(series));
    List<String> lines = chart.lines(CHART_LINES);
    for (int i = 0; i < lines.size(); i++) {
      String label =
          i == 0
              ? Formats.number(chart.range().getMax())
              : i == lines.size() - 1 ? Formats.number(chart.range().getMin()) : "";
      page.line(String.format(Locale.ROOT, "%12s │", label) + lines.get(i).stripTrailing());
    }
    page.line(
        " ".repeat(14)
            + Formats.timeSeconds(times[0])
            + " to "
            + Formats.timeMillis(times[times.length - 1]).substring(11, 19)
            + " UTC, last "
            + Formats.number(last(series)));
  }

  /** Returns the last value. A histogram is represented by its mean. */
  private static double last(QueriedSeries series) {
    if (series.getValuesCount() > 0) {
      return series.getValues(series.getValuesCount() - 1);
    }
    return mean(series.getHistograms(series.getHistogramsCount() - 1));
  }

  private static double mean(QueriedHistogram histogram) {
    return histogram.getSum() / histogram.getCount();
  }

  private static Map<Long, Double> valuesByTime(QueriedSeries series) {
    Map<Long, Double> values = new TreeMap<>();
    for (int i = 0; i < series.getValuesCount(); i++) {
      values.put(series.getTimesUnixNano(i), series.getValues(i));
    }
    series
        .getHistogramsList()
        .forEach(histogram -> values.put(histogram.getTimeUnixNano(), mean(histogram)));
    return values;
  }

  /** Returns the series' values at all {@link #times}, with NaN for gaps. */
  private double[] values(QueriedSeries series) {
    Map<Long, Double> values = valuesByTime(series);
    return Arrays.stream(times)
        .mapToDouble(time -> values.getOrDefault(time, Double.NaN))
        .toArray();
  }

  private static String text(QueriedHistogram histogram) {
    return "count "
        + Formats.number(histogram.getCount())
        + ", sum "
        + Formats.number(histogram.getSum());
  }

  /** Formats a series' name and labels in PromQL syntax. */
  public static String name(QueriedSeries series) {
    Map<String, String> labels = new TreeMap<>(series.getLabelsMap());
    String metric = Formats.printable(labels.getOrDefault("__name__", ""));
    labels.remove("__name__");
    if (labels.isEmpty()) {
      return metric.isEmpty() ? "{}" : metric;
    }
    return labels.entrySet().stream()
        .map(label ->
            Formats.printable(label.getKey()) + "=\"" + Formats.printable(label.getValue()) + "\"")
        .collect(Collectors.joining(", ", metric + "{", "}"));
  }
}

package io.heliograph.logql.pipeline;

import io.heliograph.logql.page.LinePage;
import io.heliograph.logql.page.StoredLabels;
import io.heliograph.logql.syntax.LogQuery;
import io.heliograph.logql.syntax.Stage;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.syntax.Grouping;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The stages that a query applies to each line. It remembers what it has seen. Confined to one
 * thread.
 */
public final class Pipeline {

  private final CurrentLine line;
  private final LinePage.LineSink textSetter;
  private final Action[] actions;
  private final Optional<String> unwrapped;

  /**
   * @param wanted labels that parsers extract; all if empty
   */
  Pipeline(LogQuery query, Optional<Set<String>> wanted, Execution execution) {
    this.line = new CurrentLine(wanted, execution.clock());
    this.textSetter = line::setText;
    this.unwrapped = query.unwrap().map(Stage.Unwrap::label);
    this.actions =
        Stream.concat(
                query.matchers().stream()
                    .map(matcher -> LabelPredicate.of(matcher, execution.budget()))
                    .map(test -> (Action) current -> test.matches(current.labels)),
                query.stages().stream().map(stage -> Actions.of(stage, wanted, execution.budget())))
            .toArray(Action[]::new);
  }

  /** A pipeline whose lines are looked at with all their labels. */
  public static Pipeline of(LogQuery query, Execution execution) {
    return new Pipeline(query, Optional.empty(), execution);
  }

  /**
   * A pipeline whose lines become numbers.
   *
   * @param groupings of the series that are made of them; series without one need all labels
   */
  public static Pipeline ofValues(
      LogQuery query, List<Optional<Grouping>> groupings, Execution execution) {
    return new Pipeline(query, WantedLabels.of(query, groupings), execution);
  }

  /** The request to a source, with conditions that let it skip lines. */
  public static LogSource.Request request(
      LogQuery query, long startUnixNanos, long endUnixNanos, boolean isNewestFirst) {
    return new LogSource.Request(
        query.matchers(),
        StoredFilters.of(query.stages()),
        startUnixNanos,
        endUnixNanos,
        isNewestFirst);
  }

  /** Takes a line; false if the query leaves it out. */
  public boolean process(LogLine next) {
    line.setText(next.text(), next.offset(), next.offset() + next.length());
    return process(next.unixNanos(), next.stream(), next.metadata());
  }

  /** Takes the line in a row of a page; false if the query drops it. */
  boolean process(LinePage page, int row, long unixNanos, StoredLabels labels) {
    page.readLine(row, textSetter);
    return process(unixNanos, labels.stream(), labels.metadata());
  }

  /** Takes any line with these labels. The stages must not read its text or its time. */
  public boolean process(StoredLabels labels) {
    return process(0, labels.stream(), labels.metadata());
  }

  private boolean process(long unixNanos, Labels stream, Labels metadata) {
    line.begin(unixNanos, stream, metadata);
    for (Action action : actions) {
      if (!action.apply(line)) {
        return false;
      }
    }
    return true;
  }

  /** The line that was taken last. */
  public LogEntry entry() {
    return new LogEntry(
        line.unixNanos(),
        line.line(),
        line.labels.stream(),
        line.labels.metadata(),
        line.labels.given());
  }

  /** Bytes of the line that was taken last, as it was left. */
  public int sizeBytes() {
    return line.to() - line.from();
  }

  /** The unwrapped value of the last line taken: 0 if it was no number. */
  public double value() {
    return line.value();
  }

  /** Finds the series of the current line. An unwrapped label is not one of its labels. */
  public SeriesLabels series(Optional<Grouping> grouping) {
    return new SeriesLabels(line.labels, grouping, unwrapped);
  }
}

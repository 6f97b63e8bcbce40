package io.heliograph.logql.pipeline;

import io.heliograph.logql.page.LinePage;
import io.heliograph.logql.page.StoredLabels;
import io.heliograph.logql.syntax.LogQuery;
import io.heliograph.logql.syntax.Stage;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.syntax.Grouping;
import io.heliograph.storage.budget.SearchBudget;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Applies a query's stages to each line. Stages may keep state across lines. Confined to one
 * thread.
 */
public final class Pipeline {

  private final CurrentLine line;
  private final LinePage.LineSink textSetter;
  private final Action[] actions;
  private final Optional<String> unwrapped;
  private final SearchBudget budget;

  /** The streams of the entries so far. Each page has its own copy of a stream's labels. */
  private final Map<Labels, Labels> streams = new HashMap<>();

  /**
   * @param wanted labels that parsers extract; all if empty
   */
  Pipeline(LogQuery query, Optional<Set<String>> wanted, PipelineExecution execution) {
    this.budget = execution.budget();
    this.line = new CurrentLine(wanted, execution);
    this.textSetter = line::setText;
    this.unwrapped = query.unwrap().map(Stage.Unwrap::label);
    this.actions =
        Stream.concat(
                query.labelMatchers().stream()
                    .map(matcher -> LabelPredicate.of(matcher, budget))
                    .map(test -> (Action) current -> test.matches(current.labels)),
                query.stages().stream().map(stage -> Actions.of(stage, wanted, budget)))
            .toArray(Action[]::new);
  }

  /** Creates a pipeline for a log query, which needs all labels. */
  public static Pipeline of(LogQuery query, PipelineExecution execution) {
    return new Pipeline(query, Optional.empty(), execution);
  }

  /**
   * Creates a pipeline for a metric query.
   *
   * @param groupings the grouping of each range aggregation; an aggregation without one needs all
   *     labels
   */
  public static Pipeline ofValues(
      LogQuery query, List<Optional<Grouping>> groupings, PipelineExecution execution) {
    return new Pipeline(query, RequiredLabels.of(query, groupings), execution);
  }

  /** The request to a source, with conditions that let it skip lines. */
  public static LogSource.Request request(
      LogQuery query, long startUnixNanos, long endUnixNanos, boolean isNewestFirst) {
    return new LogSource.Request(
        query.matchers(),
        StoredFilters.of(query.stages()),
        FieldFilter.of(query.stages()),
        query.attributeLabels(),
        startUnixNanos,
        endUnixNanos,
        isNewestFirst);
  }

  /** Processes a line. Returns false if the query drops it. */
  public boolean process(LogLine next) {
    line.setText(next.text(), next.offset(), next.offset() + next.length());
    return process(next.unixNanos(), next.stream(), next.metadata());
  }

  /** Processes the line in a row of a page. Returns false if the query drops it. */
  boolean process(LinePage page, int row, long unixNanos, StoredLabels labels) {
    page.readLine(row, textSetter);
    return process(unixNanos, labels.stream(), labels.metadata());
  }

  /** Processes only a line's labels. The stages see an empty line, and must not read its time. */
  public boolean process(StoredLabels labels) {
    line.setText(line.text(), 0, 0);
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

  /** The last processed line. Its memory stays reserved in the execution's budget. */
  public LogqlEntry entry() {
    Labels stream = line.labels.stream();
    Labels known = streams.putIfAbsent(stream, stream);
    LogqlEntry entry =
        new LogqlEntry(
            line.unixNanos(),
            line.line(),
            known == null ? stream : known,
            line.labels.metadata(),
            line.labels.given());
    budget.reserve(entry.sizeBytes() + (known == null ? 2 * stream.messageBytes() : 0));
    return entry;
  }

  /** The size in bytes of the last processed line, after all stages. */
  public int sizeBytes() {
    return line.to() - line.from();
  }

  /** The unwrapped value of the last processed line; 0 if it was not a number. */
  public double value() {
    return line.value();
  }

  /** Creates a resolver for the current line's series, which excludes an unwrapped label. */
  public SeriesLabels series(Optional<Grouping> grouping) {
    return new SeriesLabels(line.labels, grouping, unwrapped);
  }
}

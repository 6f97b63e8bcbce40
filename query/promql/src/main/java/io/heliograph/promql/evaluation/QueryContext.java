package io.heliograph.promql.evaluation;

import io.heliograph.promql.syntax.DurationExpr;
import io.heliograph.promql.syntax.Expr;
import io.heliograph.promql.syntax.Printer;
import io.heliograph.promql.syntax.TimeShift;
import io.heliograph.syntax.Place;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/** The state that all parts of an evaluation share. Thread-safe. */
public final class QueryContext {

  private final Query query;
  private final AskedLabels askedLabels;
  private final Annotations annotations;
  private final SampleCounts counts;

  public QueryContext(Query query) {
    this.query = query;
    this.askedLabels = new AskedLabels(query.expression());
    this.annotations = new Annotations(query.text());
    this.counts = new SampleCounts(query.steps());
  }

  public Query query() {
    return query;
  }

  public EvaluationBudget budget() {
    return query.budget();
  }

  /** The labels that the query asks a selector for. */
  public Set<String> askedLabels(Expr.VectorSelector selector) {
    return askedLabels.of(selector);
  }

  /** Equal for expressions that give the same series. */
  public String key(Expr expression) {
    return Printer.print(expression) + askedLabels.text(expression);
  }

  /** Begins to count the series that one thread reads at some steps. */
  public SampleTally tally(Steps steps) {
    return counts.tally(steps);
  }

  public Answer answer(Answer.Value value, List<EvaluatedPart> parts) {
    return new Answer(value, annotations, counts.statistics(), parts);
  }

  /** To be called with every series that is kept until others are there. */
  public SeriesValues kept(SeriesValues series) {
    query.budget().reserve(series.values().sizeBytes());
    counts.keep(series.values().steps());
    return series;
  }

  /** To be called with every series that is kept with its samples. */
  public RangeSeries kept(RangeSeries series) {
    int samples = series.floats().size() + series.histograms().size();
    query.budget().reserve(24L * samples);
    counts.keep(samples);
    return series;
  }

  public Notes notes(Place place) {
    return new Notes(annotations, place);
  }

  /** The first and the last time of the whole query, and what is between two of them. */
  private DurationExpr.Context durations() {
    Steps steps = query.steps();
    double step = steps.isInstant() ? 0 : steps.interval() / 1e3;
    return new DurationExpr.Context(step, (steps.end() - steps.start()) / 1e3);
  }

  /** A duration in milliseconds. */
  long millis(DurationExpr duration) {
    return Math.round(duration.seconds(durations()) * 1e3);
  }

  /** A range or a step in milliseconds, which must be positive. */
  public long positiveMillis(DurationExpr duration, Place place) {
    long millis = millis(duration);
    if (millis <= 0) {
      throw new EvaluationException(
          "duration must be greater than 0 (" + place.start() + "): " + millis + " ms");
    }
    return millis;
  }

  /** Where a selector looks when the expression is evaluated at some time. */
  public Reference reference(TimeShift shift) {
    long offset = shift.offset().map(this::millis).orElse(0L);
    OptionalLong fixed =
        shift.at().map(at -> OptionalLong.of(time(at))).orElse(OptionalLong.empty());
    return new Reference(fixed, offset);
  }

  private long time(TimeShift.At at) {
    return switch (at) {
      case TimeShift.At.Time(long millis) -> millis;
      case TimeShift.At.Start start -> query.steps().start();
      case TimeShift.At.End end -> query.steps().end();
    };
  }
}

package io.heliograph.promql.engine;

import io.heliograph.promql.evaluation.EvaluatedPart;
import io.heliograph.promql.evaluation.SeriesSink;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.series.SeriesBatch;
import io.heliograph.promql.syntax.Expr;
import io.heliograph.promql.syntax.Printer;
import java.util.ArrayList;
import java.util.List;

/**
 * Profiles the subexpressions of a query. Series stream from a subexpression to its parent, so
 * their execution interleaves; elapsed time is charged to whichever is running. The time for
 * filling batches is charged to the subexpression that reads their series. Confined to one thread.
 */
final class EvaluationPlan {

  private final List<Part> parts = new ArrayList<>();
  private Part atWork = new Part("", -1);
  private long sinceNanos = System.nanoTime();

  private static final class Part {

    private final String expression;
    private final int depth;
    private long series;
    private long nanos;

    Part(String expression, int depth) {
      this.expression = expression;
      this.depth = depth;
    }
  }

  /** Evaluates a part. */
  interface Evaluation {
    void evaluate(SeriesSink sink);
  }

  void measure(Expr expression, Evaluation evaluation, SeriesSink sink) {
    Part whole = atWork;
    Part part = new Part(Printer.print(expression), whole.depth + 1);
    parts.add(part);
    turnTo(part);
    try {
      evaluation.evaluate(new MeasuredSink(part, whole, sink));
    } finally {
      turnTo(whole);
    }
  }

  /** Counts the series that a part passes to its parent, and switches the timer between them. */
  private final class MeasuredSink implements SeriesSink {

    private final Part part;
    private final Part whole;
    private final SeriesSink sink;

    MeasuredSink(Part part, Part whole, SeriesSink sink) {
      this.part = part;
      this.whole = whole;
      this.sink = sink;
    }

    @Override
    public void accept(SeriesValues series) {
      part.series++;
      turnTo(whole);
      sink.accept(series);
      turnTo(part);
    }

    @Override
    public SeriesBatch<SeriesValues> batch() {
      SeriesBatch<SeriesValues> batch = sink.batch();
      return new SeriesBatch<>() {
        private int count;

        @Override
        public void add(SeriesValues series) {
          count++;
          batch.add(series);
        }

        @Override
        public void merge() {
          part.series += count;
          turnTo(whole);
          batch.merge();
          turnTo(part);
        }
      };
    }
  }

  private void turnTo(Part next) {
    long now = System.nanoTime();
    atWork.nanos += now - sinceNanos;
    sinceNanos = now;
    atWork = next;
  }

  /** All parts, each before its subexpressions. */
  List<EvaluatedPart> parts() {
    return parts.stream()
        .map(part -> new EvaluatedPart(part.depth, part.expression, part.series, part.nanos))
        .toList();
  }
}

package io.heliograph.query.traceql;

import io.heliograph.storage.aggregate.Accumulator;
import io.heliograph.storage.aggregate.Aggregation;
import io.heliograph.traceql.metrics.SeriesAccumulator;
import io.heliograph.traceql.metrics.SpanSeriesQuery;
import io.heliograph.tracestore.extract.JoinedSpans;
import io.heliograph.tracestore.extract.NeededSpans;
import io.heliograph.tracestore.extract.Projection;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Evaluates a metrics query on a join by trace ID instead of on whole traces. Confined to the
 * call's thread.
 */
record SeriesJoin(
    NeededSpans needed, Projection projection, Aggregation<JoinedSpans, Tables> aggregation) {

  /** Adds tables to a partial result. Confined to one thread at a time. */
  record Tables(SeriesAccumulator partial) implements Accumulator<JoinedSpans, Tables> {

    @Override
    public void add(JoinedSpans spans) {
      partial.add(new JoinedSource(spans), spans.inRange());
    }

    @Override
    public void merge(Tables other) {
      partial.merge(other.partial);
    }
  }

  /** Empty unless a join can evaluate the query, and it names all fields that it reads. */
  static Optional<SeriesJoin> of(SpanSeriesQuery query, Supplier<SeriesAccumulator> partials) {
    return query
        .intervalSpans()
        .flatMap(spans ->
            query
                .storedFields()
                .map(fields ->
                    new SeriesJoin(
                        query
                            .directRelation()
                            .map(pairs -> NeededSpans.ofPairs(pairs.parents(), pairs.children()))
                            .orElseGet(() -> JoinedSource.needed(spans)),
                        Projection.of(fields).withWeights(),
                        new Aggregation<>(() -> new Tables(partials.get())))));
  }

  /** The result, after the aggregation has run. */
  PartialSeries result() {
    return new PartialSeries(aggregation.merged().partial);
  }
}

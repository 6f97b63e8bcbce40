package io.heliograph.promql.series;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * A run of consecutive series that one thread processes into a partial result. Batches of one
 * selector are filled on several threads at once, and then merged in order on the query's thread,
 * so the result does not depend on the scheduling.
 *
 * @param <T> a series
 */
public interface SeriesBatch<T> {

  /** Called on the thread that fills the batch. */
  void add(T series);

  /** Adds the partial result to the query's. Called once, on the query's thread. */
  void merge();

  /** A batch that passes its series to {@code sink} when it is merged. */
  static <T> SeriesBatch<T> buffering(Consumer<T> sink) {
    return buffering(UnaryOperator.identity(), sink);
  }

  /** A buffering batch that copies stored series, so that {@code sink} may keep them. */
  static SeriesBatch<StoredSeries> copying(Consumer<StoredSeries> sink) {
    return buffering(StoredSeries::copy, sink);
  }

  private static <T> SeriesBatch<T> buffering(UnaryOperator<T> copy, Consumer<T> sink) {
    List<T> buffered = new ArrayList<>();
    return new SeriesBatch<>() {
      @Override
      public void add(T series) {
        buffered.add(copy.apply(series));
      }

      @Override
      public void merge() {
        buffered.forEach(sink);
      }
    };
  }
}

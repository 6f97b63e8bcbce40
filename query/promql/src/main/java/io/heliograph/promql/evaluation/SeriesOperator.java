package io.heliograph.promql.evaluation;

import java.util.function.Consumer;
import java.util.function.Function;

/**
 * An operation that needs only one series at a time, and so can run on the thread that reads the
 * series. Confined to one thread, unless it has no state.
 *
 * @param <T> the input series
 */
@FunctionalInterface
public interface SeriesOperator<T> {

  /** Passes the result to {@code sink}, if there is one. */
  void apply(T series, Consumer<SeriesValues> sink);

  /** Adds the statistics of the series since the last call to the query's. */
  default void flush() {}

  /** Returns an operator that converts each series and then applies this one. */
  default <S> SeriesOperator<S> from(Function<S, T> conversion) {
    SeriesOperator<T> operator = this;
    return new SeriesOperator<>() {
      @Override
      public void apply(S series, Consumer<SeriesValues> sink) {
        operator.apply(conversion.apply(series), sink);
      }

      @Override
      public void flush() {
        operator.flush();
      }
    };
  }
}

package io.heliograph.promql.range;

/** Makes one value of the samples in a range. Thread-safe. */
@FunctionalInterface
interface RangeFunction {

  /** Answers at the window's step, if there is a value. The window has at least one sample. */
  void apply(Window window);
}

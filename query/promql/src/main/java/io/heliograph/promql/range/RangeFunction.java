package io.heliograph.promql.range;

/** Computes one value from the samples in a range. Thread-safe. */
@FunctionalInterface
interface RangeFunction {

  /** Sets the result for the window's step, if any. The window has at least one sample. */
  void apply(Window window);
}

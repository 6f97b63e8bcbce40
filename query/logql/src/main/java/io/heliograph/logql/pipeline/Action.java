package io.heliograph.logql.pipeline;

/** A compiled pipeline stage. Confined to one thread. */
@FunctionalInterface
interface Action {

  /** Applies the stage to the line. Returns false to drop the line. */
  boolean apply(CurrentLine line);
}

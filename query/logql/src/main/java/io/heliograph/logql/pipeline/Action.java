package io.heliograph.logql.pipeline;

/** A stage that is ready to be applied. Confined to one thread. */
@FunctionalInterface
interface Action {

  /** Changes the line; false if it is left out. */
  boolean apply(CurrentLine line);
}

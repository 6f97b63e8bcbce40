package io.heliograph.promql.evaluation;

/** The resource limits of an evaluation. Both methods throw to abort it at a limit. */
public interface EvaluationBudget {

  /** A budget without limits. */
  EvaluationBudget UNLIMITED =
      new EvaluationBudget() {
        @Override
        public void reserve(long bytes) {}

        @Override
        public void checkTime() {}
      };

  /** Called before allocating memory that is held until the query completes. */
  void reserve(long bytes);

  /** Called for every series. */
  void checkTime();
}

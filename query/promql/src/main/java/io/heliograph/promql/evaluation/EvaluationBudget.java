package io.heliograph.promql.evaluation;

/** The budget of an evaluation. Both methods throw to end one that takes too much. */
public interface EvaluationBudget {

  /** Bounds nothing. */
  EvaluationBudget UNLIMITED =
      new EvaluationBudget() {
        @Override
        public void reserve(long bytes) {}

        @Override
        public void checkTime() {}
      };

  /** Called before so much memory is kept until the answer is there. */
  void reserve(long bytes);

  /** Called for every series. */
  void checkTime();
}

package io.heliograph.query.plan;

import io.heliograph.api.v1.PlanStep;
import java.util.ArrayList;
import java.util.List;

/** Collects the steps of a plan, each before the steps whose results it takes. */
final class StepList {

  /** More than anybody reads; a step that reads a store is shown all the same. */
  private static final int MOST = 100;

  private final List<PlanStep> steps = new ArrayList<>();

  /**
   * Adds work on results.
   *
   * @param depth of how many steps it is a part
   */
  void add(int depth, String operation, String detail) {
    if (steps.size() < MOST) {
      steps.add(step(depth, operation, detail).build());
    }
  }

  /**
   * Adds the reading of a store.
   *
   * @param units pages or series that there are in the range
   * @param candidates the units that the index doesn't rule out
   */
  void read(int depth, String operation, String detail, int units, int candidates) {
    steps.add(step(depth, operation, detail).setUnits(units).setUnitsCandidate(candidates).build());
  }

  private static PlanStep.Builder step(int depth, String operation, String detail) {
    return PlanStep.newBuilder()
        .setDepth(depth)
        .setOperation(operation)
        .setDetail(FilterText.shortened(detail));
  }

  List<PlanStep> list() {
    return steps;
  }
}

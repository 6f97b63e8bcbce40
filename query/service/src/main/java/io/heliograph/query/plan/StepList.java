package io.heliograph.query.plan;

import io.heliograph.api.v1.PlanStep;
import java.util.ArrayList;
import java.util.List;

/** Collects the steps of a plan, each before the steps that produce its input. */
final class StepList {

  /** The maximum number of steps shown. Steps that read a store are always shown. */
  private static final int STEPS_MAX = 100;

  private final List<PlanStep> steps = new ArrayList<>();

  /**
   * Adds a step that processes results.
   *
   * @param depth the nesting level
   */
  void add(int depth, String operation, String detail) {
    if (steps.size() < STEPS_MAX) {
      steps.add(step(depth, operation, detail).build());
    }
  }

  /**
   * Adds a step that reads a store.
   *
   * @param units the number of pages or series in the range
   * @param candidates the units that the index does not rule out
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

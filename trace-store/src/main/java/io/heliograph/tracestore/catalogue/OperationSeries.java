package io.heliograph.tracestore.catalogue;

import io.heliograph.tracestore.red.Red;
import java.util.List;

/**
 * The RED metrics of one operation (service, name and kind), per step.
 *
 * @param name the spans' name
 * @param kind OTLP's number of the span kind, as sent
 * @param steps the non-empty steps, in order
 */
public record OperationSeries(String service, String name, int kind, List<Step> steps) {

  public OperationSeries {
    steps = List.copyOf(steps);
  }

  /**
   * The RED metrics of the spans that start in a step.
   *
   * @param startUnixNanos start of the step
   */
  public record Step(long startUnixNanos, Red red) {}

  /** Sum of the spans' durations. */
  public long durationNanos() {
    return steps.stream().mapToLong(step -> step.red().durationNanos()).sum();
  }
}

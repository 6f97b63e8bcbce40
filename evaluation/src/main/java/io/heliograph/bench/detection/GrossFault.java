package io.heliograph.bench.detection;

import io.heliograph.detection.Operation;
import io.heliograph.detection.Step;

/** A fault that users would notice, as a change to the counts of a healthy service. */
enum GrossFault {
  SOME_ERRORS("20 % of calls fail"),
  ONLY_ERRORS("all calls fail"),
  SLOW("3 times slower"),
  VERY_SLOW("10 times slower"),
  DEPENDENCY("a database times out, and the service hides it"),
  STALL("a consumer stalls");

  final String title;

  GrossFault(String title) {
    this.title = title;
  }

  boolean affects(Operation operation) {
    return switch (this) {
      case DEPENDENCY -> operation.role() == Operation.Role.CALL;
      case STALL -> operation.isConsumer();
      default -> operation.role() == Operation.Role.SPANS;
    };
  }

  Step.Counts apply(Step.Counts counts, Distributions random) {
    return switch (this) {
      case SOME_ERRORS -> failing(counts, 0.2, random);
      case ONLY_ERRORS -> failing(counts, 1, random);
      case SLOW -> slower(counts, 3);
      case VERY_SLOW -> slower(counts, 10);
      case DEPENDENCY -> slower(failing(counts, 1, random), 1_000);
      case STALL -> new Step.Counts(counts.operation(), 0, 0, 0);
    };
  }

  private static Step.Counts failing(Step.Counts counts, double share, Distributions random) {
    int errors = random.binomial((int) (counts.spans() - counts.errors()), share);
    return counts.plus(new Step.Counts(counts.operation(), 0, errors, 0));
  }

  /** Leaves the histogram unchanged, which only a trained model uses. */
  static Step.Counts slower(Step.Counts counts, double factor) {
    return counts.plus(
        new Step.Counts(counts.operation(), 0, 0, (double) counts.spans() * Math.log(factor)));
  }
}

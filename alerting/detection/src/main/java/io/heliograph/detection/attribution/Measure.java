package io.heliograph.detection.attribution;

import io.heliograph.detection.DetectionSignal;

/** The quantities that a fault changes. Several signals can observe the same one. */
public enum Measure {
  /** Failed calls. They spread from a callee to its callers. */
  ERRORS(DetectionSignal.ERRORS),
  /** Milliseconds. They spread like errors. */
  LATENCY(DetectionSignal.DURATION),
  /** Missing calls. They spread from a caller to its callees. */
  LOSS(DetectionSignal.TRAFFIC),
  /** The use of a resource, which does not spread. */
  USAGE(DetectionSignal.CLIMB);

  private final DetectionSignal signal;

  Measure(DetectionSignal signal) {
    this.signal = signal;
  }

  public static Measure of(DetectionSignal signal) {
    return switch (signal) {
      case ERRORS, SURGE -> ERRORS;
      case DURATION, TAIL -> LATENCY;
      case TRAFFIC -> LOSS;
      case CLIMB -> USAGE;
    };
  }

  DetectionSignal signal() {
    return signal;
  }
}

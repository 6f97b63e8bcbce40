package io.heliograph.bench.detection;

/**
 * A fault that the detector should find.
 *
 * @param operation within the service; only {@link Kind#SLOW_OPERATION} uses it
 * @param start first step
 * @param end exclusive
 * @param size in the unit that the kind names
 */
record InjectedFault(Kind kind, int service, int operation, int start, int end, double size) {

  enum Kind {
    /** The size is in median absolute deviations of an operation's values per step. */
    SLOW_SERVICE("all operations slower"),
    /** The size is the logarithm of the factor. */
    SLOW_OPERATION("one operation 1.5, 2 or 3 times slower"),
    /** The size is the added error ratio. */
    ERRORS("2, 5 or 20 % more errors"),
    /** The size is the logarithm of the factor at the end. */
    GRADUAL_SLOWDOWN("2.5 times slower over six hours"),
    /** The size is the share of the traffic that remains. */
    TRAFFIC_LOSS("60, 90 or 100 % less traffic"),
    /** The size is the added share of very slow calls. */
    SLOW_TAIL("15 % more very slow calls");

    private final String title;

    Kind(String title) {
      this.title = title;
    }
  }

  String title() {
    return kind == Kind.SLOW_SERVICE ? kind.title + " by " + size + " MAD" : kind.title;
  }

  /** Whether the fault shows in a service: its own, or one that it propagates to. */
  boolean affects(int other, FleetCallTree calls) {
    return switch (kind) {
      case ERRORS, GRADUAL_SLOWDOWN, SLOW_OPERATION -> calls.distance(other, service) >= 0;
      case TRAFFIC_LOSS -> calls.distance(service, other) >= 0;
      case SLOW_SERVICE, SLOW_TAIL -> other == service;
    };
  }
}

package io.heliograph.detection;

import com.google.common.collect.Comparators;
import io.heliograph.base.location.Location;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * The observations of a tenant's operations in ten seconds. An operation that is not in a step had
 * no calls, and a missing step is the same as an empty one.
 *
 * @param unixSeconds when it begins, a multiple of {@link #SECONDS}
 * @param counts one entry per operation
 * @param calls the calls between services
 * @param deploys service versions that were seen in an environment for the first time
 * @param usages the resources that were measured
 * @param isIncomplete whether the store may have lost data of this step, so that low counts prove
 *     nothing
 * @param placements the locations of the instances in {@code counts}
 * @param sends the producer operations that are not in {@code counts}
 */
public record Step(
    long unixSeconds,
    List<Counts> counts,
    List<Call> calls,
    List<Deploy> deploys,
    List<Usage> usages,
    boolean isIncomplete,
    List<Placement> placements,
    List<Counts> sends) {

  /** Length of each step. */
  public static final int SECONDS = 10;

  /**
   * The spans of an operation that ended in a step.
   *
   * @param spans the number of spans or, for an error pattern, its occurrences
   * @param sumLogMillis sum of the natural logarithms of their durations in milliseconds
   * @param durations the duration histogram, which may cover only some of the spans, or none
   * @param weight the sampling weight of an observed span, which the other values include; 1 if the
   *     spans are not sampled, or if that is unknown
   */
  public record Counts(
      Operation operation,
      long spans,
      long errors,
      double sumLogMillis,
      DurationCounts durations,
      double weight) {

    /** A multiple of 2<sup>-20</sup> like the stored logarithms, so that sums stay exact. */
    private static final double LOG_THOUSAND = Math.rint(StrictMath.log(1_000) * 0x1p20) * 0x1p-20;

    /** Counts without a sampling weight. */
    public Counts(
        Operation operation,
        long spans,
        long errors,
        double sumLogMillis,
        DurationCounts durations) {
      this(operation, spans, errors, sumLogMillis, durations, 1);
    }

    /** Counts without a histogram. */
    public Counts(Operation operation, long spans, long errors, double sumLogMillis) {
      this(operation, spans, errors, sumLogMillis, DurationCounts.NONE);
    }

    /** Converts a sum of the natural logarithms of durations in microseconds. */
    public static Counts ofLogMicros(Operation operation, long spans, long errors, double sum) {
      return new Counts(operation, spans, errors, sum - spans * LOG_THOUSAND);
    }

    /**
     * Counts each batch once, with the duration of a message. The messages of a batch fail
     * together, so two failed batches of 100 must not be taken as 200 independent errors.
     *
     * @param batched the messages besides the first of each batch
     */
    public Counts perBatch(Counts batched) {
      long batches = Math.max(0, spans - batched.spans);
      return new Counts(
          operation,
          batches,
          Math.clamp(errors - batched.errors, 0, batches),
          sumLogMillis / (double) Math.max(1, spans) * (double) batches);
    }

    /** The same counts in another environment. */
    public Counts in(String environment) {
      return environment.equals(operation.environment())
          ? this
          : new Counts(operation.in(environment), spans, errors, sumLogMillis, durations, weight);
    }

    public Counts withWeight(double other) {
      return new Counts(operation, spans, errors, sumLogMillis, durations, other);
    }

    public Counts plus(Counts other) {
      return new Counts(
          operation,
          spans + other.spans,
          errors + other.errors,
          sumLogMillis + other.sumLogMillis,
          durations.plus(other.durations),
          Math.max(weight, other.weight));
    }
  }

  /**
   * The use of a resource.
   *
   * @param share the fraction of its limit
   */
  public record Usage(Operation resource, double share) {}

  /** The environment and the locations of an instance. Either may be empty. */
  public record Placement(Operation instance, String environment, List<Location> locations) {
    /** Orders the placements of an instance that has several in one step. The last one counts. */
    public static final Comparator<Placement> ORDER =
        Comparator.comparing(Placement::environment)
            .thenComparing(
                Placement::locations,
                Comparators.lexicographical(Comparator.<Location>naturalOrder()));

    /** The placement that an instance's series describes. */
    public static Placement ofLabels(Map<String, String> labels) {
      return new Placement(
          Operation.Role.INSTANCE.ofLabels(labels),
          Operation.environmentOf(labels),
          Location.allOf(kind -> labels.getOrDefault(kind.label(), "")));
    }
  }

  /**
   * An edge of the service graph.
   *
   * @param peer the kind of the connection: to a service, a database, an external host, or through
   *     a queue
   * @param environment the caller's; empty if it has none
   */
  public record Call(String caller, String callee, Cause.Kind peer, String environment) {
    /** A service calls another. */
    public Call(String caller, String callee) {
      this(caller, callee, Cause.Kind.SERVICE, "");
    }

    /** The edge that a series of the service graph describes. */
    public static Call ofLabels(Map<String, String> labels) {
      Cause.Kind peer =
          switch (labels.getOrDefault("connection_type", "")) {
            case "database" -> Cause.Kind.DATABASE;
            case "messaging_system" -> Cause.Kind.QUEUE;
            case "virtual_node" -> Cause.Kind.EXTERNAL;
            default -> Cause.Kind.SERVICE;
          };
      return new Call(
          labels.getOrDefault("client", ""),
          labels.getOrDefault("server", ""),
          peer,
          Operation.environmentOf(labels));
    }
  }

  /** A service has a new version in an environment, which can be empty. */
  public record Deploy(String service, String version, String environment) {

    /** A deploy without an environment. */
    public Deploy(String service, String version) {
      this(service, version, "");
    }
  }

  public Step {
    if (unixSeconds % SECONDS != 0) {
      throw new IllegalArgumentException(
          "invalid step: " + unixSeconds + " (expected: a multiple of " + SECONDS + " s)");
    }
    counts = List.copyOf(counts);
    calls = List.copyOf(calls);
    deploys = List.copyOf(deploys);
    usages = List.copyOf(usages);
    placements = List.copyOf(placements);
    sends = List.copyOf(sends);
  }

  /** A step without placements and sends. */
  public Step(
      long unixSeconds,
      List<Counts> counts,
      List<Call> calls,
      List<Deploy> deploys,
      List<Usage> usages,
      boolean isIncomplete) {
    this(unixSeconds, counts, calls, deploys, usages, isIncomplete, List.of(), List.of());
  }

  /** A step with complete data and without resources. */
  public Step(long unixSeconds, List<Counts> counts, List<Call> calls, List<Deploy> deploys) {
    this(unixSeconds, counts, calls, deploys, List.of(), false);
  }

  /** A step in which nothing was received. */
  public static Step empty(long unixSeconds) {
    return new Step(unixSeconds, List.of(), List.of(), List.of());
  }

  /** The same observations at another time. */
  public Step at(long otherUnixSeconds) {
    return new Step(
        otherUnixSeconds, counts, calls, deploys, usages, isIncomplete, placements, sends);
  }

  /** The same step with other counts and usages. */
  public Step with(List<Counts> otherCounts, List<Usage> otherUsages) {
    return new Step(
        unixSeconds, otherCounts, calls, deploys, otherUsages, isIncomplete, placements, sends);
  }

  /** The same step with other placements. */
  public Step withPlacements(List<Placement> others) {
    return new Step(unixSeconds, counts, calls, deploys, usages, isIncomplete, others, sends);
  }

  /** The same step with other sends. */
  public Step withSends(List<Counts> others) {
    return new Step(unixSeconds, counts, calls, deploys, usages, isIncomplete, placements, others);
  }
}

package io.heliograph.analysis.errors;

import com.google.common.base.Suppliers;
import io.heliograph.base.warning.Warning;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.catalogue.Listing;
import io.heliograph.tracestore.catalogue.RedCatalogue;
import io.heliograph.tracestore.catalogue.ServiceRequests;
import io.heliograph.tracestore.red.Steps;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Finds the groups that occur more often than earlier in a time range. It also counts occurrences
 * per stored request, so that more traffic or less sampling is no rise. Confined to the call's
 * thread.
 */
final class Rises {

  private static final int COUNT_MIN = 10;
  private static final int FACTOR_MIN = 3;

  /** Five standard deviations, because each step of each group is tested. */
  private static final double DEVIANCE_MIN = 25;

  private static final int STEPS = 30;

  /** The widths of the slices of rollups. Steps that cut a slice would need a scan. */
  private static final long[] SLICE_SECONDS = {10, 60, 300, 3_600};

  private final Steps steps;
  private final Supplier<Listing<ServiceRequests>> services;
  private List<Warning> warnings = List.of();

  /**
   * @param environment empty for all
   */
  Rises(RedCatalogue catalogue, TimeRange range, String environment) {
    Optional<String> selected = Optional.of(environment).filter(name -> !name.isEmpty());
    this.steps = steps(range);
    this.services = Suppliers.memoize(() -> catalogue.serviceOverview(selected, steps).services());
  }

  /** The reasons why {@link #since} may have missed a rise so far. */
  List<Warning> warnings() {
    return warnings;
  }

  /** The first step starts in the range. */
  private static Steps steps(TimeRange range) {
    long wanted = Math.max(1, (range.endUnixNanos() - range.startUnixNanos()) / STEPS);
    long slice =
        Arrays.stream(SLICE_SECONDS)
            .map(TimeUnit.SECONDS::toNanos)
            .filter(one -> one <= wanted)
            .max()
            .orElse(wanted);
    long start = Math.ceilDiv(range.startUnixNanos(), slice) * slice;
    return new Steps(new TimeRange(start, range.endUnixNanos()), wanted / slice * slice);
  }

  /** The start of the group's rise; 0 if it is not rising. */
  long since(FoundGroup group) {
    if (group.count() < COUNT_MIN) {
      return 0;
    }
    double[] counts = new double[steps.of(steps.range().lastUnixNanos()) + 1];
    group.occurrences().stream()
        .filter(one -> steps.range().contains(one.unixNanos()))
        .forEach(one -> counts[steps.of(one.unixNanos())] += (double) one.weight());
    // Most groups are steady over time, and need no read of the requests.
    if (onset(counts, timeSince(steps.range().startUnixNanos(), counts.length)).isEmpty()) {
      return 0;
    }
    if (!services.get().outcome().isComplete()) {
      warnings = services.get().outcome().warnings();
      return 0;
    }
    return onset(counts, exposure(group, counts.length)).stream()
        .mapToLong(steps::startUnixNanos)
        .findFirst()
        .orElse(0);
  }

  /**
   * The requests of the group's services per step. Without any, the time since it was first seen.
   */
  private double[] exposure(FoundGroup group, int length) {
    Set<String> names =
        group.occurrences().stream().map(one -> one.source().service()).collect(Collectors.toSet());
    double[] exposure = new double[length];
    services.get().entries().stream()
        .filter(one -> names.contains(one.stored().name()))
        .flatMap(one -> one.steps().stream())
        .forEach(step ->
            exposure[steps.of(step.startUnixNanos())] += (double) step.red().storedSpanCount());
    return sum(exposure, 0) == 0 ? timeSince(group.history().firstUnixNanos(), length) : exposure;
  }

  private double[] timeSince(long unixNanos, int length) {
    double[] exposure = new double[length];
    steps
        .shares(unixNanos, steps.range().lastUnixNanos())
        .forEach((step, share) -> exposure[step] = share);
    return exposure;
  }

  /** The step that best divides a low rate from a high one that lasts. */
  static OptionalInt onset(double[] counts, double[] exposure) {
    OptionalInt best = OptionalInt.empty();
    double bestDeviance = DEVIANCE_MIN;
    double total = sum(counts, 0);
    for (int step = 1; step < counts.length; step++) {
      double after = sum(counts, step);
      double share = sum(exposure, step) / sum(exposure, 0);
      double deviance = 2 * (term(after, share * total) + term(total - after, (1 - share) * total));
      boolean isRise =
          share > 0
              && after >= COUNT_MIN
              && after / share >= FACTOR_MIN * (total - after) / (1 - share);
      if (isRise && deviance > bestDeviance) {
        best = OptionalInt.of(step);
        bestDeviance = deviance;
      }
    }
    return best.stream().filter(step -> lasts(counts, exposure, step)).findFirst();
  }

  /** Whether the latest steps in which occurrences were due have a third of them. */
  private static boolean lasts(double[] counts, double[] exposure, int onset) {
    double rate = sum(counts, onset) / sum(exposure, onset);
    // The last step can be only a moment long.
    int latest = counts.length - 2;
    while (latest > onset && rate * sum(exposure, latest) < COUNT_MIN) {
      latest--;
    }
    latest = Math.max(latest, onset);
    return sum(exposure, counts.length - 2) > 0
        && FACTOR_MIN * sum(counts, latest) >= rate * sum(exposure, latest);
  }

  private static double term(double observed, double expected) {
    return observed > 0 ? observed * Math.log(observed / expected) : 0;
  }

  private static double sum(double[] values, int from) {
    return Arrays.stream(values, from, values.length).sum();
  }
}

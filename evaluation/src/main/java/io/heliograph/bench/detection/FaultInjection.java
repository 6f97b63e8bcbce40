package io.heliograph.bench.detection;

import static io.heliograph.bench.detection.FleetTimeline.HOUR;
import static io.heliograph.bench.detection.InjectedFault.Kind.ERRORS;
import static io.heliograph.bench.detection.InjectedFault.Kind.GRADUAL_SLOWDOWN;
import static io.heliograph.bench.detection.InjectedFault.Kind.SLOW_OPERATION;
import static io.heliograph.bench.detection.InjectedFault.Kind.SLOW_SERVICE;
import static io.heliograph.bench.detection.InjectedFault.Kind.SLOW_TAIL;
import static io.heliograph.bench.detection.InjectedFault.Kind.TRAFFIC_LOSS;

import io.heliograph.bench.detection.InjectedFault.Kind;
import io.heliograph.detection.Step;
import java.util.ArrayList;
import java.util.List;

/** Chooses faults at least three hours apart, and adds their effects to a fleet's plans. */
final class FaultInjection {

  private static final List<Kind> ROTATION =
      List.of(
          SLOW_SERVICE,
          SLOW_SERVICE,
          SLOW_OPERATION,
          ERRORS,
          TRAFFIC_LOSS,
          SLOW_TAIL,
          SLOW_SERVICE,
          GRADUAL_SLOWDOWN,
          ERRORS,
          SLOW_SERVICE,
          SLOW_OPERATION,
          TRAFFIC_LOSS);

  /** The median absolute deviation of the standard normal distribution. */
  private static final double NORMAL_MAD = 0.6745;

  private FaultInjection() {}

  static List<InjectedFault> inject(
      List<List<OperationPlan>> services, FleetCallTree calls, Distributions random) {
    List<InjectedFault> faults = new ArrayList<>();
    int start = FleetTimeline.SCORED_FROM + 400 + random.below(500);
    for (; start < FleetTimeline.END - 10 * HOUR; start += 3 * HOUR + random.below(1500)) {
      Kind kind = ROTATION.get(faults.size() % ROTATION.size());
      int service = random.below(services.size());
      int operation = random.below(services.get(service).size());
      int end = start + (kind == GRADUAL_SLOWDOWN ? 6 * HOUR : 60 + random.below(240));
      InjectedFault fault =
          new InjectedFault(kind, service, operation, start, end, size(kind, random));
      faults.add(fault);
      services.stream()
          .flatMap(List::stream)
          .filter(plan -> fault.affects(plan.service, calls))
          .forEach(plan -> apply(fault, plan, strength(fault, plan.service, calls)));
    }
    return faults;
  }

  private static double size(Kind kind, Distributions random) {
    return switch (kind) {
      case SLOW_SERVICE -> random.oneOf(3, 4.45, 6, 10);
      case SLOW_OPERATION -> Math.log(random.oneOf(1.5, 2, 3));
      case ERRORS -> random.oneOf(0.02, 0.05, 0.2);
      case TRAFFIC_LOSS -> random.oneOf(0, 0.1, 0.4);
      case GRADUAL_SLOWDOWN -> Math.log(2.5);
      case SLOW_TAIL -> 0.15;
    };
  }

  /** A fault weakens with each call between its service and the affected one. */
  private static double strength(InjectedFault fault, int affected, FleetCallTree calls) {
    int upstream = calls.distance(affected, fault.service());
    return upstream >= 0
        ? Math.pow(0.4, upstream)
        : Math.pow(0.7, calls.distance(fault.service(), affected));
  }

  private static void apply(InjectedFault fault, OperationPlan plan, double strength) {
    double size = fault.size();
    for (int step = fault.start(); step < fault.end(); step++) {
      switch (fault.kind()) {
        case SLOW_SERVICE -> plan.addedLogDuration[step] += size * NORMAL_MAD * noise(plan, step);
        case SLOW_OPERATION -> {
          if (plan.number == fault.operation()) {
            plan.addedLogDuration[step] +=
                plan.service == fault.service() ? size : 0.3 * size * strength;
          }
        }
        case ERRORS -> plan.addedErrorRatio[step] += size * strength;
        case TRAFFIC_LOSS -> plan.rateFactor[step] *= 1 - (1 - size) * strength;
        case GRADUAL_SLOWDOWN ->
            plan.addedLogDuration[step] +=
                size * strength * (step - fault.start()) / (fault.end() - fault.start());
        case SLOW_TAIL -> plan.addedTailShare[step] += size;
      }
    }
  }

  /** The standard deviation of a step's mean log duration. */
  private static double noise(OperationPlan plan, int step) {
    double calls = Math.max(1, plan.callsPerSecond * Step.SECONDS * plan.rateFactor[step]);
    return Math.sqrt(
        plan.logDeviation * plan.logDeviation / calls + plan.durationDrift * plan.durationDrift);
  }
}

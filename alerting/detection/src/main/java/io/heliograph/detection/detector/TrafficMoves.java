package io.heliograph.detection.detector;

import io.heliograph.base.tenant.Production;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Recognizes traffic that has moved to another environment, so that it is not reported as a drop.
 *
 * <p>A service that begins to name its environment, or fails over to another one, falls silent for
 * the detector that knew it. An outage looks the same there. The difference is in the other
 * environments: traffic has moved if the same service gains as much in them as it has lost.
 *
 * <p>Example: cart had 100 calls per step without an environment, and now has 100 in {@code qa}.
 * That is a move. It is a drop if staging keeps the 100 calls that it had before, or if a load test
 * raises them to 5,000. If staging goes from 1,000 to 1,100, it is a move only if staging is
 * steady. One that varies by 50 from minute to minute could do that by itself.
 */
final class TrafficMoves {

  /** The fraction by which a gain may differ from the loss, besides sampling noise. */
  private static final double TOLERANCE = 0.25;

  /** An environment has gained traffic if it has this multiple of its earlier calls. */
  private static final double GAIN_MIN = 1.25;

  /** A smaller gain must exceed the environment's baseline by so many standard deviations. */
  private static final double GAIN_DEVIATIONS = 4;

  /** A service needs an explanation below this fraction of its baseline. */
  private static final double REMAINING_MAX = 0.85;

  /** An environment is empty below this fraction of its earlier calls. */
  private static final double EMPTY = 0.05;

  /** A sudden change passes this evidence at least two steps before its alert opens. */
  private static final double EVIDENCE_MIN = 0.3;

  private TrafficMoves() {}

  /** Adapts the baselines that traffic has left. All detectors must have counted the step. */
  static void accept(List<EnvironmentDetector> all) {
    for (EnvironmentDetector source : all) {
      Collection<ServiceDetector> services = source.services().all();
      // A service with a call per minute shows its own move too late for the check of missing
      // spans.
      Rates total = rates(source, services);
      boolean hasLeft =
          total.now() < EMPTY * total.earlier() && !targets(source, services, all).isEmpty();
      Set<String> mixed = new TreeSet<>();
      for (ServiceDetector service : services) {
        Rates own = service.models().rates();
        boolean isLow = own.recent() < REMAINING_MAX * service.baselineCalls();
        boolean mayBeMixed = source.environment().isEmpty() && hasShrunkAndChanged(service);
        List<EnvironmentDetector> targets =
            isLow || mayBeMixed ? targets(source, List.of(service), all) : List.of();
        if (mayBeMixed && targets.stream().anyMatch(one -> isNewStage(one, service.name()))) {
          mixed.add(service.name());
        } else if (isLow && (hasLeft || !targets.isEmpty())) {
          service.models().acceptTraffic();
        }
      }
      if (!mixed.isEmpty()) {
        source.forget(mixed::contains);
      }
    }
  }

  private static boolean hasShrunkAndChanged(ServiceDetector service) {
    Rates own = service.models().rates();
    return !service.isAlerting()
        && service.evidence() >= EVIDENCE_MIN
        && own.recent() + own.spread() < Math.min(own.earlier(), service.models().normalCalls());
  }

  /**
   * If staging leaves the spans without an environment, their baselines are those of a mixture.
   * Production alone can be four times as slow, so the rest of the service trains again if it no
   * longer fits them.
   */
  private static boolean isNewStage(EnvironmentDetector target, String service) {
    return !Production.includes(target.environment()) && target.isTraining(service);
  }

  /**
   * The environments that have gained what some services have lost; none if that does not add up.
   * It must do so in the last minute, which averages out noise, and in the last step. During an
   * outage, the loss of the last minute passes through every value.
   */
  private static List<EnvironmentDetector> targets(
      EnvironmentDetector source,
      Collection<ServiceDetector> services,
      List<EnvironmentDetector> all) {
    List<EnvironmentDetector> targets = new ArrayList<>();
    Rates own = rates(source, services);
    Rates total = own;
    for (EnvironmentDetector other : all) {
      Rates rates = other.equals(source) ? Rates.NONE : rates(other, services);
      boolean isLarge = rates.recent() > GAIN_MIN * rates.earlier() + rates.spread();
      double noise = StrictMath.hypot(rates.spread() / 3, rates.drift());
      if (isLarge || rates.recent() > rates.baseline() + GAIN_DEVIATIONS * noise) {
        targets.add(other);
        // A small gain can be less than the half hour's part of the daily cycle.
        total = total.plus(isLarge ? rates : rates.sinceBaseline());
      }
    }
    boolean addsUp =
        Math.abs(total.recent() - total.earlier())
                <= TOLERANCE * (own.earlier() - own.recent()) + 2 * own.spread() / 3
            && Math.abs(total.now() - total.earlier())
                <= TOLERANCE * (own.earlier() - own.now()) + own.spread();
    return addsUp ? targets : List.of();
  }

  private static Rates rates(EnvironmentDetector detector, Collection<ServiceDetector> services) {
    Rates sum = Rates.NONE;
    for (ServiceDetector service : services) {
      ServiceDetector found = detector.services().find(service.name());
      sum = found == null ? sum : sum.plus(found.models().rates());
    }
    return sum;
  }
}

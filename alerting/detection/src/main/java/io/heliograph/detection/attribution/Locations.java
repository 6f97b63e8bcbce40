package io.heliograph.detection.attribution;

import io.heliograph.base.location.Effect;
import io.heliograph.base.location.Location;
import io.heliograph.base.location.LocationAnomaly;
import io.heliograph.detection.Cause;
import io.heliograph.detection.Finding.Period;
import io.heliograph.detection.Step;
import io.heliograph.detection.location.LocationMonitor;
import io.heliograph.detection.model.State;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides which excesses an anomalous or a lost location explains. Confined to one thread. */
final class Locations {

  private final LocationMonitor monitor = new LocationMonitor();
  private final LostLocations lost = new LostLocations();

  /** Adds a step whose calls are already in the graph. */
  void step(Step step, CallGraph graph, boolean hasSymptoms) {
    monitor.step(step, hasSymptoms);
    if (hasSymptoms || !lost.isEmpty()) {
      lost.update(monitor.silent(), graph, step.unixSeconds() + Step.SECONDS);
    }
  }

  List<LocationAnomaly> anomalies() {
    return monitor.anomalies();
  }

  /** The lost location in which a service had a pod. */
  Optional<Cause> lost(Node service) {
    return lost.of(service.name);
  }

  /**
   * The anomalous location of a service that explains an excess.
   *
   * @param site the service itself, or the callee if the excess arises in its calls
   */
  Optional<Cause> explaining(Node service, Node site, Measure measure, Period period) {
    return anomalies().stream()
        .filter(one -> measureOf(one) == measure && one.hosted().contains(service.name))
        .filter(one -> explains(one, service, site, period))
        .map(one -> causeOf(one.location(), measure))
        .findFirst();
  }

  /**
   * A location explains a service that runs there, unless its pods elsewhere have the excess too.
   * It also explains the time that its calls spend in the network.
   */
  private static boolean explains(LocationAnomaly anomaly, Node service, Node site, Period period) {
    Measure measure = measureOf(anomaly);
    boolean isInCall = !site.equals(service);
    if (isInCall
        && (anomaly.services().contains(service.name)
            || (site.isService() && measure == Measure.LATENCY))) {
      return true;
    }
    Excess all = service.requests.excess(measure, period);
    Excess elsewhere = service.elsewhere.excessOver(service.requests, measure, period);
    double inherited =
        isInCall
            ? 0
            : service.calls(measure, period).upperBound()
                * elsewhere.calls()
                / Math.max(1, all.calls());
    return !elsewhere.less(elsewhere.spread()).isOwn(inherited)
        || !elsewhere.isCertain()
        || elsewhere.perCall() < all.perCall() / 2;
  }

  /** The services in the location that a cause names; none unless that is anomalous or lost now. */
  Stream<String> hosted(Cause cause) {
    return Stream.concat(
        anomalies().stream()
            .filter(one -> causeOf(one.location(), measureOf(one)).isSamePlace(cause))
            .flatMap(one -> one.hosted().stream()),
        lost.hosted(cause));
  }

  private static Measure measureOf(LocationAnomaly anomaly) {
    return anomaly.effect() == Effect.ERRORS ? Measure.ERRORS : Measure.LATENCY;
  }

  static Cause causeOf(Location location, Measure measure) {
    Cause.Kind kind =
        switch (location.kind()) {
          case REGION -> Cause.Kind.REGION;
          case CLUSTER -> Cause.Kind.CLUSTER;
          case ZONE -> Cause.Kind.ZONE;
          case NODE -> Cause.Kind.NODE;
          case HOST -> Cause.Kind.HOST;
          case VERSION -> Cause.Kind.VERSION;
        };
    return new Cause(kind, location.name(), measure.signal(), "");
  }

  void forget(Predicate<String> services) {
    monitor.forget(services);
    lost.forget(services);
  }

  void transfer(State state) {
    monitor.transfer(state);
    lost.transfer(state);
  }
}

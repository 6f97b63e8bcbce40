package io.heliograph.detection.attribution;

import io.heliograph.base.location.LocationAnomaly;
import io.heliograph.detection.Cause;
import io.heliograph.detection.Finding.Period;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * One search from a symptom to its {@link Origin}.
 *
 * <p>A caller shows the errors and the latency of its callees, so its symptom says little about the
 * place of a fault. But both add up: the part of a service's excess that its calls do not have is
 * its own. The search follows the call with the largest excess until no call explains the rest.
 *
 * <p>Example: web's requests took 9 s longer than normal in a minute, and its calls to cart 8 s. In
 * cart, the calls to a database explain 7.5 s. The database sends no spans, so the search ends
 * there. It would end at cart if the database's other callers were healthy, or if no call of cart
 * were slow. If cart were slow only on an anomalous node, the cause would be that node.
 */
final class CauseSearch {

  /**
   * Calls explain a service from this share of its excess. Mean logarithms understate rare delays.
   */
  private static final double EXPLAINED_SHARE = 0.3;

  /** Errors are counted exactly, so this share beyond those of the calls shows a second fault. */
  private static final double OWN_ERRORS_SHARE = 0.15;

  /** A service that has lost this share of its requests has stopped. */
  private static final double STOPPED_SHARE = 0.9;

  private final List<LocationAnomaly> locations;
  private final Period period;
  private final Set<Node> visited = new HashSet<>();
  private Measure measure;
  private int distance;

  CauseSearch(List<LocationAnomaly> locations, Measure measure, Period period) {
    this.locations = locations;
    this.measure = measure;
    this.period = period;
  }

  Origin from(Node service) {
    return switch (measure) {
      case ERRORS, LATENCY -> fromRequests(service, 0);
      case LOSS -> fromLoss(service);
      case USAGE -> at(service, false);
    };
  }

  /**
   * @param inherited the excess that a caller has seen, which a busy service's noise can hide
   */
  private Origin fromRequests(Node service, double inherited) {
    visited.add(service);
    Excess requests = service.requests.excess(measure, period);
    Excess calls = calls(service, period);
    if (hasOwnErrorsToo(service, requests, calls)) {
      return at(service, true);
    }
    List<Edge> suspects = suspects(service.callees.values(), edge -> edge.callee);
    Excess sends = service.sends.excess(measure, period);
    double called = suspects.stream().mapToDouble(edge -> excess(edge).amount()).sum();
    double needed = EXPLAINED_SHARE * Math.max(inherited, requests.amount());
    if (sends.isSuspect() && sends.amount() >= Math.max(needed, 2 * called)) {
      distance++;
      return origin(
          Cause.Kind.QUEUE,
          "",
          service,
          service,
          sends.isCertain(),
          other -> service.sends.excess(measure, other));
    }
    if (!suspects.isEmpty() && called >= needed) {
      distance++;
      return from(suspects.getFirst());
    }
    return at(service, isOwn(requests, calls.upperBound()));
  }

  /**
   * Needs the counts of the calls themselves. An unanswered call is counted up to 20 s late, so the
   * calls must have failed earlier too.
   */
  private boolean hasOwnErrorsToo(Node service, Excess requests, Excess calls) {
    if (measure != Measure.ERRORS
        || !requests.less(calls.upperBound() + OWN_ERRORS_SHARE * requests.amount()).isCertain()) {
      return false;
    }
    long start = period.startUnixSeconds();
    return service.callees.values().stream()
            .noneMatch(edge -> edge.calls.isEmpty() && excess(edge).isSuspect())
        && calls(service, new Period(start - period.seconds(), start)).isSuspect();
  }

  private static boolean isOwn(Excess requests, double inheritedMax) {
    return requests.isCertain() && requests.amount() > 2 * inheritedMax;
  }

  Origin from(Edge edge) {
    Excess calls = excess(edge);
    Node callee = edge.callee;
    if (callee.isService()) {
      if (callee.requests.excess(measure, period).upperBound()
          >= EXPLAINED_SHARE * calls.amount()) {
        distance++;
        return fromRequests(callee, calls.amount());
      }
      if (measure == Measure.ERRORS
          && callee.requests.excess(Measure.LATENCY, period).isCertain()) {
        // The calls time out.
        measure = Measure.LATENCY;
        distance++;
        return fromRequests(callee, 0);
      }
    }
    return between(edge);
  }

  /**
   * No span of the callee shows the excess. It is to blame, unless it serves other callers well.
   */
  Origin between(Edge edge) {
    Excess calls = excess(edge);
    List<Excess> others =
        edge.callee.callers.values().stream()
            .filter(one -> !one.equals(edge))
            .map(this::excess)
            .toList();
    boolean isOfCaller =
        others.stream().noneMatch(Excess::isCertain)
            && calls.isAbsentFrom(others.stream().reduce(Excess.NONE, Excess::plus));
    Node site = isOfCaller && edge.callee.isService() ? edge.caller : edge.callee;
    return origin(
        site.isService() ? Cause.Kind.SERVICE : edge.peer,
        site.name,
        site,
        edge.caller,
        calls.isCertain(),
        other -> edge.excess(measure, other));
  }

  private Origin fromLoss(Node service) {
    visited.add(service);
    Excess lost = service.requests.excess(measure, period);
    for (Edge edge : suspects(service.callers.values(), one -> one.caller)) {
      if (edge.caller.requests.excess(measure, period).isSuspect()) {
        distance++;
        return fromLoss(edge.caller);
      }
    }
    return at(service, lost.isCertain() && lost.perCall() >= STOPPED_SHARE);
  }

  /** The anomalous edges that lead to new nodes, the largest excess first. */
  private List<Edge> suspects(Collection<Edge> edges, Function<Edge, Node> next) {
    return edges.stream()
        .filter(edge -> !visited.contains(next.apply(edge)) && excess(edge).isSuspect())
        .sorted(Comparator.comparingDouble(edge -> -excess(edge).amount()))
        .toList();
  }

  private Excess excess(Edge edge) {
    return edge.excess(measure, period);
  }

  /** The excess of all calls that a service makes. */
  private Excess calls(Node service, Period when) {
    if (measure == Measure.LOSS) {
      return Excess.NONE;
    }
    Excess sum = Excess.NONE.plus(service.sends.excess(measure, when));
    for (Edge edge : service.callees.values()) {
      sum = sum.plus(edge.excess(measure, when));
    }
    // The failed calls are known, and no estimate.
    return measure == Measure.ERRORS
        ? new Excess(sum.calls(), sum.amount(), 0, sum.deviations())
        : sum;
  }

  private Origin at(Node service, boolean isProven) {
    return origin(
        Cause.Kind.SERVICE, service.name, service, service, isProven, other -> own(service, other));
  }

  /**
   * If a service keeps failing 20% while its callee improves from 30% to 5%, it has no new fault.
   */
  private Excess own(Node service, Period when) {
    Excess requests = service.requests.excess(measure, when);
    boolean wasAsBad =
        !when.equals(period)
            && requests.perCall()
                >= (1 - OWN_ERRORS_SHARE) * service.requests.excess(measure, period).perCall();
    return wasAsBad ? requests : requests.less(calls(service, when).amount());
  }

  /**
   * @param witness the last service whose requests have the excess
   * @param own the excess that arises at the site, in any period
   */
  private Origin origin(
      Cause.Kind kind,
      String name,
      Node site,
      Node witness,
      boolean isProven,
      Function<Period, Excess> own) {
    Predicate<Period> wasHealthy = other -> own.apply(period).isAbsentFrom(own.apply(other));
    for (LocationAnomaly anomaly : locations) {
      if (explains(anomaly, witness, site)) {
        return new Origin(
            Attribution.causeOf(anomaly), witness.name, distance, true, period, wasHealthy);
      }
    }
    Cause cause = new Cause(kind, name, measure.signal(), witness.environment(measure, period));
    return new Origin(cause, site.name, distance, isProven, period, wasHealthy);
  }

  /**
   * A location explains a service that runs there, unless its pods elsewhere have the excess too.
   * It also explains the time that its calls spend in the network.
   */
  private boolean explains(LocationAnomaly anomaly, Node service, Node site) {
    if (Attribution.causeOf(anomaly).signal() != measure.signal()
        || !anomaly.hosted().contains(service.name)) {
      return false;
    }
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
            : calls(service, period).upperBound() * elsewhere.calls() / Math.max(1, all.calls());
    return !isOwn(elsewhere.less(elsewhere.spread()), inherited)
        || !elsewhere.isCertain()
        || elsewhere.perCall() < all.perCall() / 2;
  }
}

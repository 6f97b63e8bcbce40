package io.heliograph.detection.incident;

import io.heliograph.detection.Cause;
import io.heliograph.detection.Finding;
import io.heliograph.detection.Finding.Period;
import io.heliograph.detection.Step;
import io.heliograph.detection.attribution.Attribution;
import io.heliograph.detection.attribution.Measure;
import io.heliograph.detection.attribution.Origin;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Corrects the causes of young incidents, and merges those that prove to be one fault.
 *
 * <p>Example: a node becomes slow at 12:00. Cart and search open an incident each at 12:00:50. At
 * 12:01:10 enough of the node's pods have had requests to blame it, so both symptoms now lead
 * there. The older incident continues with the node as its cause, and with the symptoms of both.
 */
record Merges(Attribution attribution, List<OpenIncident> incidents, long unixSeconds) {

  /** After this time, a different origin is a new fault and no correction. */
  private static final int REVIEW_SECONDS = 600;

  /** This many faults of one effect do not begin in the same minute by chance. */
  private static final int COINCIDENCES_MIN = 5;

  /** Most systems have one broker, so two queues suffice. */
  private static final int QUEUES_MIN = 2;

  void run() {
    for (OpenIncident incident : incidents.reversed()) {
      if (incident.isOpen()
          && !incident.hasRecovered()
          && unixSeconds - incident.openedUnixSeconds() <= REVIEW_SECONDS) {
        incident.closest().stream()
            .map(Member::finding)
            .filter(one -> !one.hasEnded())
            .min(Comparator.comparingInt(Finding::kind).thenComparingDouble(one -> -one.impact()))
            .ifPresent(lead ->
                review(
                    incident, attribution.of(lead, IncidentTracker.sinceOnset(lead, unixSeconds))));
      }
    }
    for (OpenIncident incident : incidents) {
      if (incident.openedUnixSeconds() == unixSeconds) {
        mergeSimultaneous(incident, Cause.Kind.QUEUE, QUEUES_MIN, kind -> kind == Cause.Kind.QUEUE);
        mergeSimultaneous(
            incident, Cause.Kind.UNKNOWN, COINCIDENCES_MIN, kind -> kind != Cause.Kind.TELEMETRY);
      }
    }
  }

  private void review(OpenIncident incident, Origin origin) {
    if (isWide(incident.cause()) && !isWide(origin.cause())) {
      return;
    }
    List<OpenIncident> others =
        incidents.stream().filter(one -> !one.equals(incident) && one.isOpen()).toList();
    List<OpenIncident> candidates = others.stream().filter(one -> mayMerge(incident, one)).toList();
    Optional<OpenIncident> same =
        new Membership(attribution)
            .find(
                candidates,
                origin,
                new Period(incident.startUnixSeconds(), incident.openedUnixSeconds()));
    if (same.isPresent()) {
      merge(incident, same.get(), origin);
    } else if (isBetter(origin, incident)
        && others.stream().noneMatch(one -> one.cause().isSamePlace(origin.cause()))) {
      incident.closest().forEach(one -> one.distance = origin.distance());
      incident.sites.add(origin.site());
      incident.blame(origin.cause(), origin.isProven());
    }
  }

  private static boolean isWide(Cause cause) {
    return cause.kind().isLocation() || cause.kind() == Cause.Kind.UNKNOWN;
  }

  /** A fault does not become part of a later one, nor a proven one part of an earlier one. */
  private static boolean mayMerge(OpenIncident incident, OpenIncident other) {
    return other.startUnixSeconds() <= incident.openedUnixSeconds() + Membership.TOLERANCE_SECONDS
        && (!incident.isProven()
            || incident.startUnixSeconds()
                <= other.openedUnixSeconds() + Membership.TOLERANCE_SECONDS);
  }

  private static boolean isBetter(Origin origin, OpenIncident incident) {
    return origin.isProven()
        && (!incident.isProven()
            || (isWide(origin.cause()) && !origin.cause().isSamePlace(incident.cause())));
  }

  /** The other's cause explains the incident's, unless only the latter is proven. */
  private void merge(OpenIncident incident, OpenIncident other, Origin origin) {
    boolean isSamePlace = other.cause().isSamePlace(origin.cause());
    boolean keepsCause =
        !isSamePlace && origin.isProven() && !other.isProven() && origin.measure() != Measure.LOSS;
    OpenIncident explaining = keepsCause ? incident : other;
    (keepsCause ? other : incident)
        .members()
        .forEach(one -> one.distance += isSamePlace ? origin.distance() : Member.FAR);
    mergeAll(
        incidents.stream().filter(List.of(incident, other)::contains).toList(),
        explaining.cause(),
        explaining.isProven());
  }

  /** A failing DNS server or network sends no telemetry, and looks like many separate faults. */
  private void mergeSimultaneous(
      OpenIncident opened, Cause.Kind shared, int countMin, Predicate<Cause.Kind> isEligible) {
    List<OpenIncident> simultaneous =
        incidents.stream()
            .filter(
                one -> one.isOpen() && !one.hasRecovered() && isEligible.test(one.cause().kind()))
            .filter(one ->
                one.measure() == opened.measure()
                    && one.cause().mayAffect(opened.cause().environment()))
            .filter(one ->
                Math.abs(one.startUnixSeconds() - opened.startUnixSeconds())
                    <= Membership.TOLERANCE_SECONDS)
            .toList();
    if (simultaneous.size() >= countMin
        || (shared == Cause.Kind.UNKNOWN
            && simultaneous.size() > 1
            && countOrigins(opened) >= 2L * countMin)) {
      List<String> environments =
          simultaneous.stream().map(one -> one.cause().environment()).distinct().toList();
      mergeAll(
          simultaneous,
          new Cause(
              shared,
              "",
              opened.cause().signal(),
              environments.size() == 1 ? environments.getFirst() : ""),
          true);
    }
  }

  /** The places with a new excess of their own. Most are too quiet to have alerted yet. */
  private long countOrigins(OpenIncident incident) {
    long start = incident.startUnixSeconds();
    Period period = new Period(start, unixSeconds + Step.SECONDS);
    Period before = new Period(start - Attribution.HISTORY_SECONDS, start);
    return attribution
        .withExcess(incident.measure(), period)
        .map(service -> attribution.of(service, incident.measure(), period))
        .filter(origin -> origin.isProven() && origin.wasHealthyIn().test(before))
        .map(origin -> origin.cause().name())
        .distinct()
        .count();
  }

  /** The oldest continues, because receivers already know it. */
  private static void mergeAll(List<OpenIncident> oldestFirst, Cause cause, boolean isProven) {
    OpenIncident survivor = oldestFirst.getFirst();
    oldestFirst.stream().skip(1).forEach(survivor::absorb);
    survivor.blame(cause, isProven);
  }
}

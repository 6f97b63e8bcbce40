package io.heliograph.incidents.cause;

import static io.heliograph.api.v1.IncidentEvent.Kind.KIND_VERDICT;

import io.heliograph.analysis.cause.RootCauses;
import io.heliograph.api.text.CauseSentence;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentOrigin;
import io.heliograph.api.v1.RootCause;
import io.heliograph.api.v1.RootCause.MissingData;
import io.heliograph.api.v1.RootCauseLabel;
import io.heliograph.api.v1.Suspect;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.incidents.store.Incidents;
import java.time.Instant;
import java.util.List;

/** Changes the root cause in an incident's document. */
public final class CauseUpdates {

  private CauseUpdates() {}

  /**
   * Stores the result of an analysis. A labelled result is final, so that the accuracy counts the
   * suspects that the user saw.
   */
  static GetIncidentResponse analysed(GetIncidentResponse known, RootCause cause, Instant now) {
    Incident old = known.getIncident();
    if (old.getId().isEmpty() || old.hasRootCauseLabel()) {
      return known;
    }
    RootCause stored = old.getRootCause();
    if (old.hasRootCause() && isWorse(cause, old)) {
      if (!awaitsIndexing(stored) || awaitsIndexing(cause)) {
        return known;
      }
      // Indexing has caught up, but the stored result still lacks data.
      RootCause kept = RootCauses.marked(stored, MissingData.MISSING_DATA_NOT_READ);
      return known.toBuilder().setIncident(old.toBuilder().setRootCause(kept)).build();
    }
    Incident incident = withServices(old.toBuilder().setRootCause(cause), old);
    String event = event(old, incident);
    return event.isEmpty()
        ? known.toBuilder().setIncident(incident).build()
        : Incidents.with(known, incident, now, KIND_VERDICT, event, "");
  }

  /**
   * Weak evidence does not replace strong evidence about the same symptom, unless only the weak
   * evidence is from complete data. A result without traces, which were not read or have expired,
   * does not replace one with traces if either is partial.
   */
  private static boolean isWorse(RootCause cause, Incident old) {
    RootCause stored = old.getRootCause();
    if (!CauseRequests.describesWorstSymptom(old)) {
      return false;
    }
    if (hasTraces(stored) && !hasTraces(cause) && (isPartial(stored) || isPartial(cause))) {
      return true;
    }
    return !stored.getWeak()
        && cause.getWeak()
        && !cause.hasShared()
        && !isSuperseded(old)
        && (!isPartial(stored) || isPartial(cause));
  }

  /** One service's traces gave the stored result, but the incident has since become a wide one. */
  private static boolean isSuperseded(Incident old) {
    return old.getOrigin().getName().isEmpty() && !DetectedCauses.isAbout(old.getRootCause(), old);
  }

  private static boolean hasTraces(RootCause cause) {
    return cause.getTraceCount() > 0 || cause.getBaselineTraceCount() > 0;
  }

  static boolean isPartial(RootCause cause) {
    return cause.getMissingData() != MissingData.MISSING_DATA_UNSPECIFIED;
  }

  static boolean awaitsIndexing(RootCause cause) {
    return cause.getMissingData() == MissingData.MISSING_DATA_NOT_INDEXED;
  }

  /**
   * The entry for the incident's history, with the verdict that it replaces; empty if it is no
   * news.
   */
  private static String event(Incident old, Incident changed) {
    RootCause cause = changed.getRootCause();
    String before = verdict(old);
    String after = verdict(changed);
    boolean isCompleted = isPartial(old.getRootCause()) && !isPartial(cause);
    String replaced = before.isEmpty() || before.equals(after) ? "" : "; it was " + before;
    if (after.isEmpty()) {
      return replaced.isEmpty()
          ? ""
          : "no clear root cause" + (isCompleted ? " in the complete data" : "") + replaced;
    }
    boolean isConfirmed =
        !cause.getWeak() && (isCompleted || !old.hasRootCause() || old.getRootCause().getWeak());
    return isConfirmed || !before.equals(after)
        ? "likely root cause: "
            + after
            + CauseSentence.basis(cause).map(basis -> ", based on " + basis).orElse("")
            + replaced
        : "";
  }

  /** The cause that an incident shows; empty if it shows none. */
  public static String verdict(Incident stored) {
    Incident shown = IncidentOrigins.decided(stored);
    RootCause cause = shown.getRootCause();
    if (!shown.hasRootCause() || cause.getWeak()) {
      return IncidentOrigins.subject(shown.getOrigin());
    }
    boolean isOrigin =
        shown.hasOrigin() && shown.getOrigin().getKind() != IncidentOrigin.Kind.KIND_TELEMETRY;
    return isOrigin
        ? IncidentOrigins.subject(shown.getOrigin())
        : cause.hasShared() ? cause.getShared().getSubject() : cause.getSuspects(0).getService();
  }

  /**
   * Stores the true cause according to a user.
   *
   * @param service the service to record as the cause; empty to remove the label
   */
  public static GetIncidentResponse labelled(
      GetIncidentResponse known, String service, String principal, Instant now) {
    Incident.Builder incident = known.getIncident().toBuilder();
    if (incident.getRootCauseLabel().getService().equals(service)) {
      return known;
    }
    if (service.isEmpty()) {
      return Incidents.with(
          known,
          withServices(incident.clearRootCauseLabel(), known.getIncident()),
          now,
          KIND_VERDICT,
          "root cause label removed",
          principal);
    }
    List<String> suspects =
        incident.getRootCause().getSuspectsList().stream().map(Suspect::getService).toList();
    int rank = suspects.indexOf(service) + 1;
    incident.setRootCauseLabel(
        RootCauseLabel.newBuilder()
            .setService(service)
            .setRank(rank)
            .setPrincipal(principal)
            .setTimeUnixNano(UnixNanos.of(now)));
    String text = (rank == 1 ? "root cause confirmed: " : "root cause set to ") + service;
    return Incidents.with(
        known, withServices(incident, known.getIncident()), now, KIND_VERDICT, text, principal);
  }

  private static Incident withServices(Incident.Builder changed, Incident old) {
    if (old.hasOrigin()) {
      List<String> services = IncidentOrigins.notifiedServices(old, changed.build());
      changed.clearServices().addAllServices(services);
    }
    return changed.build();
  }
}

package io.heliograph.incidents.tracking;

import io.heliograph.api.v1.DetectedSignal;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentFinding;
import io.heliograph.api.v1.SubjectState.State;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.incidents.store.Parts;
import io.heliograph.query.detection.AlertServices;
import io.heliograph.query.detection.IncidentStates;
import io.heliograph.storage.rollup.SliceDeletion;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.util.List;

/**
 * One thing that is wrong with one kind of a service's work, whichever source has found it. Times
 * are Unix nanoseconds.
 *
 * @param environment empty if there are several, or if it is unknown
 * @param effect failing, slow or silent; alerting for anything else
 * @param end {@link Long#MAX_VALUE} while it lasts
 */
public record Symptom(
    Source source,
    String service,
    String environment,
    Work work,
    State effect,
    long start,
    long end) {

  /** The finders of symptoms. */
  public enum Source {
    DETECTOR,
    STATE,
    WORKLOAD,
    ALERT
  }

  /**
   * The work that has a symptom.
   *
   * @param name that of a job, or of the operation for which the detector has a finding
   */
  public record Work(Kind kind, String name) {
    /** The kinds of work. */
    public enum Kind {
      REQUESTS,
      MESSAGES,
      JOB,
      PODS,
      /**
       * An alert does not say. Nor does a state whose finding has neither an operation nor a part,
       * or whose job's name was deleted.
       */
      ANY
    }

    /** Whether the work of a state includes that of another symptom. */
    boolean covers(Work other) {
      return switch (kind) {
        case JOB -> name.equals(other.name);
        case ANY -> other.kind != Kind.PODS;
        default -> kind == other.kind;
      };
    }
  }

  /** The symptoms of a stored incident, or of the content of a {@link Report}. */
  public static List<Symptom> of(Incident incident) {
    if (!incident.hasRule()) {
      return incident.getFindingsList().stream().map(one -> of(incident, one)).toList();
    }
    long closed = incident.getClosedUnixNano();
    return List.of(
        new Symptom(
            Source.ALERT,
            AlertServices.service(incident, ServiceNames.NONE).orElse(""),
            IncidentStates.environment(incident).orElse(""),
            new Work(Work.Kind.ANY, ""),
            State.STATE_ALERTING,
            incident.getStartUnixNano(),
            closed == 0 ? Long.MAX_VALUE : closed));
  }

  static Symptom of(Incident incident, IncidentFinding finding) {
    boolean isOfState = Parts.of(incident, finding).equals(Parts.STATES);
    Work work = work(finding, isOfState);
    return new Symptom(
        !isOfState ? Source.DETECTOR : work.kind == Work.Kind.PODS ? Source.WORKLOAD : Source.STATE,
        finding.getService(),
        isOfState && !finding.getPart().isEmpty()
            ? finding.getEnvironment()
            : incident.getEnvironment(),
        work,
        IncidentStates.stateOf(finding),
        finding.getStartUnixNano(),
        IncidentStates.end(incident, finding));
  }

  private static Work work(IncidentFinding finding, boolean isOfState) {
    String name = finding.getOperation();
    if (finding.getSignal() == DetectedSignal.DETECTED_SIGNAL_REPLICAS) {
      return new Work(Work.Kind.PODS, "");
    }
    if (isOfState
        && (name.isEmpty() ? finding.getPart().isEmpty() : name.contains(SliceDeletion.MASK))) {
      return new Work(Work.Kind.ANY, "");
    }
    if (isOfState && !name.isEmpty()) {
      return new Work(Work.Kind.JOB, name);
    }
    return new Work(
        finding.getKind() == SpanKind.SPAN_KIND_CONSUMER ? Work.Kind.MESSAGES : Work.Kind.REQUESTS,
        name);
  }

  public boolean isOngoing() {
    return end == Long.MAX_VALUE;
  }

  /** Whether this is a later report of a stored state or workload. Its effect may have changed. */
  boolean continues(Symptom stored) {
    return source == stored.source
        && service.equals(stored.service)
        && environment.equals(stored.environment)
        && stored.work.covers(work);
  }

  /** Whether two sources describe one thing. */
  public boolean isAlso(Symptom other) {
    return service.equals(other.service)
        && effect == other.effect
        && (work.covers(other.work) || other.work.covers(work));
  }
}

package io.heliograph.analysis.state;

import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.SubjectState;
import io.heliograph.api.v1.SubjectState.State;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.query.call.Call;
import io.heliograph.query.detection.Detection;
import io.heliograph.query.document.DocumentChanges;
import io.heliograph.query.shard.Shards;
import io.heliograph.query.spans.Traces;
import io.heliograph.query.trace.red.RedMessages;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The states that follow from work, the calendar and corrections, without incidents. Thread-safe.
 */
public final class WorkStates {

  /**
   * @param states one for each service and environment, unordered
   * @param isComplete if false, other services may be abnormal too
   * @param activeCount the services and environments that are not idle, abnormal or not
   */
  public record Abnormal(List<SubjectState> states, boolean isComplete, int activeCount) {}

  /** The inputs of one query. */
  record Reading(Call call, RequestReads reads, Corrections.Of corrections) {

    boolean isComplete() {
      return reads.isComplete() && call.shards().warnings().isEmpty();
    }

    /** Reads services, and returns their states in each environment without incidents. */
    List<SubjectState> services(Optional<String> service) {
      return reads.services(service, corrections, this::states);
    }

    List<SubjectState> states(Map<Subject, ServiceWork> subjects) {
      List<SubjectState> states = new ArrayList<>();
      subjects.forEach((subject, work) ->
          states.add(describe(subject, work, decide(subject, work).state(List.of())).build()));
      return states;
    }

    StateDecision decide(Subject subject, ServiceWork work) {
      return new StateDecision(work.histories(), isComplete(), corrections.acceptedAt(subject));
    }
  }

  private final Traces traces;
  private final Corrections corrections;
  private final Detection detection;

  public WorkStates(
      Shards shards, DocumentStore documents, DocumentChanges changes, Detection detection) {
    this.traces = new Traces(shards);
    this.corrections = new Corrections(documents, changes);
    this.detection = detection;
  }

  /**
   * Lists the silent, failing and slow services.
   *
   * @param unixNanos a time up to which the spans are indexed
   */
  public Abnormal abnormal(Call call, long unixNanos) {
    // Corrections select services by name, and only the scope of an API call knows the names.
    ServiceNames names = traces.serviceNames(call);
    TenantScope scope =
        new TenantScope(call.tenant(), call.scope().services().knowing(() -> names));
    Call named = new Call(scope, call.budget(), call.mayUseCache(), call.shards());
    Reading reading = read(named, Optional.empty(), Math.max(Timeline.TIME_MIN, unixNanos));
    List<SubjectState> states = reading.services(Optional.empty());
    int active = (int) states.stream().filter(one -> one.getState() != State.STATE_IDLE).count();
    states.removeIf(one -> one.getStateValue() > State.STATE_SLOW_VALUE);
    // A gap before the last hours stays in the history for days, and no later read can fill it.
    boolean hasHistory = reading.reads.outcome().isCompleteExceptForGaps();
    return new Abnormal(states, reading.isComplete() && hasHistory, active);
  }

  Corrections corrections() {
    return corrections;
  }

  Reading read(Call call, Optional<String> environment, long time) {
    Pause.Calendar calendar =
        new Pause.Calendar(detection.timeZone(call.tenant()), detection.closures(call.tenant()));
    return new Reading(
        call,
        new RequestReads(traces.red(call), call.budget(), environment, time, calendar),
        corrections.of(
            call.tenant(),
            call.scope().services().visibleNames(),
            detection.incidents(call.scope()).stream().map(GetIncidentResponse::getIncident),
            time));
  }

  static SubjectState.Builder describe(
      Subject subject, ServiceWork work, SubjectState.Builder state) {
    return state
        .setNode(RedMessages.node(subject.node()))
        .setOperation(subject.operation().orElse(""))
        .setKindValue(subject.kind())
        .setEnvironment(subject.environment())
        .addAllIgnoredOperations(work.ignored());
  }
}

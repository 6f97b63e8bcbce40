package io.heliograph.analysis.state;

import com.google.common.collect.ListMultimap;
import io.heliograph.analysis.schedule.StatedSchedule;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentLabel;
import io.heliograph.api.v1.StateCorrection;
import io.heliograph.api.v1.StateCorrection.Treatment;
import io.heliograph.api.v1.StateCorrections;
import io.heliograph.base.tenant.ServiceId;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.CallScope;
import io.heliograph.query.call.Principal;
import io.heliograph.query.detection.IncidentStates;
import io.heliograph.query.document.DocumentChanges;
import io.heliograph.query.document.DocumentRequests;
import io.heliograph.query.document.MessageDocuments;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Stores users' decisions about states, in one document per tenant. Thread-safe. */
public final class Corrections {

  private static final String NAME = "corrections";
  private static final int COUNT_MAX = 1_000;
  private static final int NAME_LENGTH_MAX = 300;

  /**
   * The corrections that apply to one query.
   *
   * @param treatments by service and span name
   * @param acceptances the latest times, by service and environment
   */
  record Of(Map<List<String>, Treatment> treatments, Map<Subject, Long> acceptances) {

    Set<String> operations() {
      return treatments.keySet().stream().map(List::getLast).collect(Collectors.toSet());
    }

    /** A job with a stated schedule is work, and its name is never merged with others. */
    Of withJobs(ListMultimap<String, StatedSchedule> schedules) {
      Map<List<String>, Treatment> all = new HashMap<>(treatments);
      schedules.forEach((service, one) ->
          all.put(List.of(service, one.message().getOperation()), Treatment.TREATMENT_WORK));
      return new Of(all, acceptances);
    }

    Treatment treatment(String service, String operation) {
      return treatments.getOrDefault(List.of(service, operation), Treatment.TREATMENT_UNSPECIFIED);
    }

    /** The acceptance of a service also applies to its operations. */
    long acceptedAt(Subject subject) {
      Subject service = Subject.of(subject.node());
      return Math.max(
          acceptances.getOrDefault(service, 0L),
          acceptances.getOrDefault(service.in(subject.environment()), 0L));
    }
  }

  private final MessageDocuments<StateCorrections> documents;

  public Corrections(DocumentStore store, DocumentChanges changes) {
    this.documents =
        new MessageDocuments<>(
            "state-settings", StateCorrections.getDefaultInstance(), store, changes);
  }

  public List<StateCorrection> all(String tenant) {
    return documents.find(tenant, NAME).map(StateCorrections::getCorrectionsList).orElse(List.of());
  }

  /**
   * An incident that is labelled as expected accepts the state that its services had until its end.
   */
  Of of(String tenant, ServiceNames names, Stream<Incident> incidents, long time) {
    Of found = new Of(new HashMap<>(), new HashMap<>());
    for (StateCorrection one : all(tenant)) {
      for (String service : names.resolve(one.getService())) {
        if (one.getOperation().isEmpty()) {
          found.acceptances.merge(
              Subject.service(service).in(one.getEnvironment()), one.getTimeUnixNano(), Math::max);
        } else {
          found.treatments.put(List.of(service, one.getOperation()), one.getTreatment());
        }
      }
    }
    incidents
        .filter(one -> one.getLabel().getVerdict() == IncidentLabel.Verdict.VERDICT_EXPECTED)
        .forEach(one -> {
          long until = Math.min(one.getLabel().getTimeUnixNano(), IncidentStates.end(one));
          String environment = IncidentStates.environment(one).orElse("");
          IncidentStates.services(one, names)
              .forEach(name ->
                  found.acceptances.merge(Subject.service(name).in(environment), until, Math::max));
        });
    // A later acceptance does not change a state in the past. The index can be minutes behind.
    found.acceptances.values().removeIf(at -> at > time + WorkSteps.RECENT);
    return found;
  }

  /** Saves a correction, or throws INVALID_ARGUMENT. */
  void put(String tenant, StateCorrection requested) throws InterruptedException {
    DocumentRequests.checkWritable(tenant);
    check(requested);
    ServiceNames known = CallScope.current().services().names().get();
    StateCorrection given = qualified(requested, known);
    var _ =
        documents.change(
            tenant,
            NAME,
            Principal.current(),
            before -> {
              List<StateCorrection> all = new ArrayList<>(before.getCorrectionsList());
              all.removeIf(one -> replaces(given, one, known));
              all.add(given);
              // An acceptance has no effect once its fault is older than all history.
              all.removeIf(one ->
                  one.getOperation().isEmpty()
                      ? one.getTimeUnixNano() < given.getTimeUnixNano() - Timeline.TIME_MIN
                      : one.getTreatment() == Treatment.TREATMENT_UNSPECIFIED);
              if (all.size() > COUNT_MAX) {
                throw ApiErrors.invalid(
                    "correction", "the tenant already has " + COUNT_MAX + "; remove one first");
              }
              return StateCorrections.newBuilder().addAllCorrections(all).build();
            });
  }

  /**
   * A correction of the only {@code api} must not apply to a later namesake. A service without a
   * namespace keeps its plain name, so that its corrections outlast a deploy that adds one.
   */
  private static StateCorrection qualified(StateCorrection given, ServiceNames known) {
    ServiceId id = known.idOf(given.getService());
    return id.namespace().isEmpty() ? given : given.toBuilder().setService(id.qualified()).build();
  }

  private static boolean replaces(StateCorrection given, StateCorrection old, ServiceNames known) {
    return known.resolve(given.getService()).containsAll(known.resolve(old.getService()))
        && given.getOperation().equals(old.getOperation())
        && given.getEnvironment().equals(old.getEnvironment());
  }

  private static List<String> names(StateCorrection one) {
    return List.of(one.getService(), one.getOperation(), one.getEnvironment());
  }

  private static void check(StateCorrection given) {
    if (given.getService().isEmpty()) {
      throw ApiErrors.invalid("correction.service", "missing");
    }
    if (names(given).stream().anyMatch(name -> name.length() > NAME_LENGTH_MAX)) {
      throw ApiErrors.invalid(
          "correction", "a name has more than " + NAME_LENGTH_MAX + " characters");
    }
    if (given.getTreatment() == Treatment.UNRECOGNIZED
        || (given.getOperation().isEmpty()
            ? given.getTreatmentValue() != 0
            : !given.getEnvironment().isEmpty())) {
      throw ApiErrors.invalid(
          "correction",
          "expected either an operation with a treatment, or an environment to accept");
    }
  }
}

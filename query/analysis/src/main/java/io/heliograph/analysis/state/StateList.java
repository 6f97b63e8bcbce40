package io.heliograph.analysis.state;

import com.google.common.collect.Maps;
import com.google.common.collect.Multimaps;
import io.heliograph.api.v1.ListStatesRequest;
import io.heliograph.api.v1.SubjectState;
import io.heliograph.api.v1.SubjectState.State;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.tracestore.catalogue.ServiceBatch;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Computes the states that one request selects. Confined to the call's thread. */
final class StateList {

  private static final Comparator<SubjectState> MOST_URGENT_FIRST =
      Environments.PRODUCTION_FIRST
          .thenComparing(SubjectState::getState)
          .thenComparingDouble(one -> -impact(one))
          .thenComparing(one -> one.getNode().getName())
          .thenComparing(one -> one.getNode().getType())
          .thenComparing(SubjectState::getOperation)
          .thenComparingInt(SubjectState::getKindValue);

  private final WorkStates work;
  private final Reading reading;
  private final ListStatesRequest request;

  /** The names of the requested services; empty for all. */
  private final List<String> services;

  private final Environments environments = new Environments();
  private final IncidentSymptoms incidents;
  private final FailingCallers callers;

  StateList(
      WorkStates work,
      Reading reading,
      ListStatesRequest request,
      Function<Environments, IncidentSymptoms> incidents) {
    this.work = work;
    this.reading = reading;
    this.request = request;
    this.services =
        request.getService().isEmpty() ? request.getServicesList() : List.of(request.getService());
    this.incidents = incidents.apply(environments);
    this.callers = new FailingCallers(reading);
  }

  /** The most urgent first. */
  List<SubjectState> states() {
    if (request.getServicesCount() > 0 && !(areServices() && request.getService().isEmpty())) {
      throw ApiErrors.invalid("services", "not allowed with service, operations or dependencies");
    }
    ServiceBatch selected = reading.stored.select(services);
    Reading all = reading.inAllEnvironments();
    environments.use(() -> work.services(all, selected, all::states));
    return callers.complete(read(selected)).stream().sorted(MOST_URGENT_FIRST).toList();
  }

  /** Orders equal states, of which a page may show only the first few. */
  private static double impact(SubjectState one) {
    return switch (one.getState()) {
      case STATE_FAILING -> one.getCurrent().getErrorRatio();
      case STATE_SLOW -> one.getCurrent().getRequestsPerSecond();
      default -> 0;
    };
  }

  private boolean areServices() {
    return request.getSubjectsValue() <= ListStatesRequest.Subjects.SUBJECTS_SERVICES_VALUE;
  }

  private List<SubjectState> read(ServiceBatch selected) {
    return switch (request.getSubjects()) {
      case SUBJECTS_UNSPECIFIED, SUBJECTS_SERVICES -> {
        Set<String> wanted = new HashSet<>(services);
        services.forEach(text -> wanted.addAll(reading.stored.names().resolve(text)));
        yield work.services(
            reading,
            selected,
            batch ->
                judge(
                    Maps.filterKeys(
                        batch, one -> wanted.isEmpty() || wanted.contains(one.node().name()))));
      }
      case SUBJECTS_OPERATIONS ->
          judge(new RequestReads(reading).operations(services.stream().findFirst()));
      case SUBJECTS_DEPENDENCIES -> {
        if (!services.isEmpty()) {
          throw ApiErrors.invalid("service", "not allowed with dependencies");
        }
        yield judge(new RequestReads(reading).dependencies());
      }
      case UNRECOGNIZED ->
          throw ApiErrors.invalid(
              "subjects", "unknown (expected: services, operations or dependencies)");
    };
  }

  /** The state of each subject over its environments, unordered. */
  private List<SubjectState> judge(Map<Subject, ServiceWork> subjects) {
    if (reading.environment.isEmpty()) {
      environments.use(() -> reading.states(subjects));
    }
    List<SubjectState> states = new ArrayList<>();
    Multimaps.index(subjects.entrySet(), one -> one.getKey().in(""))
        .asMap()
        .forEach((subject, located) -> states.add(overall(subject, located)));
    return states;
  }

  private SubjectState overall(Subject subject, Collection<Map.Entry<Subject, ServiceWork>> all) {
    List<SubjectState> states = new ArrayList<>();
    Map<String, RequestHistory> deciding = new HashMap<>();
    for (Map.Entry<Subject, ServiceWork> one : all) {
      Subject located = one.getKey();
      StateDecision decision = reading.decide(located, one.getValue());
      Optional<String> environment =
          areServices() ? Optional.of(located.environment()) : reading.environment;
      SubjectState.Builder state =
          Reading.describe(
              located,
              one.getValue(),
              decision.state(incidents.of(subject, environment, decision.history())));
      states.add(state.setSinceUnixNano(incidents.since(state)).build());
      deciding.put(located.environment(), decision.history());
    }
    SubjectState overall = Environments.overall(states);
    if (overall.getState() == State.STATE_FAILING
        && subject.operation().isEmpty()
        && !request.getOmitFailingCallers()) {
      callers.add(subject.node(), Objects.requireNonNull(deciding.get(overall.getEnvironment())));
    }
    return overall;
  }
}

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

  static final Comparator<SubjectState> MOST_URGENT_FIRST =
      Environments.PRODUCTION_FIRST
          .thenComparing(SubjectState::getState)
          .thenComparingDouble(one -> -impact(one))
          .thenComparing(one -> one.getNode().getName())
          .thenComparing(one -> one.getNode().getType())
          .thenComparing(SubjectState::getOperation)
          .thenComparingInt(SubjectState::getKindValue);

  private final WorkStates work;
  private final Reading reading;
  private final Optional<Map<Subject, OwnState>> current;
  private final ListStatesRequest request;

  /** The names of the requested services; empty for all. */
  private final List<String> services;

  private final Environments environments = new Environments();
  private final IncidentSymptoms incidents;
  private final FailingCallers callers;

  StateList(
      WorkStates work,
      WorkStates.Query query,
      ListStatesRequest request,
      Function<Environments, IncidentSymptoms> incidents) {
    this.work = work;
    this.reading = query.reading();
    this.current = query.current();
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
    environments.use(() ->
        withoutIncidents(
            current.orElseGet(() -> work.states(reading.inAllEnvironments(), selected))));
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

  boolean areServices() {
    return request.getSubjectsValue() <= ListStatesRequest.Subjects.SUBJECTS_SERVICES_VALUE;
  }

  private List<SubjectState> read(ServiceBatch selected) {
    Set<String> wanted = new HashSet<>(services);
    services.forEach(text -> wanted.addAll(reading.stored.names().resolve(text)));
    return switch (request.getSubjects()) {
      case SUBJECTS_UNSPECIFIED, SUBJECTS_SERVICES ->
          judge(
              Maps.filterKeys(
                  current.orElseGet(() -> work.states(reading, selected)),
                  one -> isWanted(one, wanted)));
      case SUBJECTS_OPERATIONS ->
          judge(
              reading.states(new RequestReads(reading).operations(services.stream().findFirst())));
      case SUBJECTS_DEPENDENCIES ->
          judge(reading.states(new RequestReads(reading).dependencies(wanted)));
      case UNRECOGNIZED ->
          throw ApiErrors.invalid(
              "subjects", "unknown (expected: services, operations or dependencies)");
    };
  }

  private boolean isWanted(Subject service, Set<String> names) {
    return (names.isEmpty() || names.contains(service.node().name()))
        && reading.environment.map(service.environment()::equals).orElse(true);
  }

  private static List<SubjectState> withoutIncidents(Map<Subject, OwnState> states) {
    return states.values().stream().map(one -> one.with(List.of()).build()).toList();
  }

  /** The state of each subject over its environments, unordered. */
  private List<SubjectState> judge(Map<Subject, OwnState> subjects) {
    if (reading.environment.isEmpty()) {
      environments.use(() -> withoutIncidents(subjects));
    }
    List<SubjectState> states = new ArrayList<>();
    Multimaps.index(subjects.entrySet(), one -> one.getKey().in(""))
        .asMap()
        .forEach((subject, located) -> states.add(overall(subject, located)));
    return states;
  }

  private SubjectState overall(Subject subject, Collection<Map.Entry<Subject, OwnState>> all) {
    List<SubjectState> states = new ArrayList<>();
    Map<String, LatestWork> deciding = new HashMap<>();
    for (Map.Entry<Subject, OwnState> one : all) {
      Subject located = one.getKey();
      OwnState own = one.getValue();
      Optional<String> environment =
          areServices() ? Optional.of(located.environment()) : reading.environment;
      SubjectState.Builder state = own.with(incidents.of(subject, environment, own.work()));
      states.add(state.setSinceUnixNano(incidents.since(state)).build());
      deciding.put(located.environment(), own.work());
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

package io.heliograph.analysis.state;

import io.heliograph.api.v1.SubjectState;
import io.heliograph.query.trace.red.RedMessages;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.catalogue.Listing;
import io.heliograph.tracestore.catalogue.ServiceCall;
import io.heliograph.tracestore.read.ReadOutcome;
import io.heliograph.tracestore.red.Steps;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The inputs of one query for states, and the outcome of its reads. Confined to its thread. */
final class Reading {

  final StoredWork stored;
  final WorkHistory history;
  final Optional<String> environment;
  final Timeline timeline;
  final Corrections.Of corrections;
  private final Pause.Calendar calendar;
  private final Recoveries recoveries;
  private final Set<String> warnings = new LinkedHashSet<>();
  private boolean hasLastHours = true;

  Reading(
      StoredWork stored,
      WorkHistory history,
      Optional<String> environment,
      Timeline timeline,
      Pause.Calendar calendar,
      Corrections.Of corrections,
      Recoveries recoveries) {
    this.stored = stored;
    this.history = history;
    this.environment = environment;
    this.timeline = timeline;
    this.calendar = calendar;
    this.corrections = corrections;
    this.recoveries = recoveries;
  }

  Reading inAllEnvironments() {
    return new Reading(
        stored, history, Optional.empty(), timeline, calendar, corrections, recoveries);
  }

  /** The periods to read, newest first. Without the day, the response gets a warning. */
  List<Steps> periods(boolean withDay) {
    if (withDay) {
      return List.of(timeline.recent, timeline.earlier, timeline.day);
    }
    warnings.add("rollups are being rebuilt, so states lack older faults and rare jobs");
    return List.of(timeline.recent, timeline.earlier);
  }

  /** Records the outcome of a read, and returns its result. */
  <T> List<T> entries(Listing<T> listing, Steps steps) {
    warnings.addAll(listing.outcome().warnings());
    hasLastHours &=
        listing.outcome().isComplete()
            || steps.range().startUnixNanos() < timeline.earlier.range().startUnixNanos();
    return listing.entries();
  }

  List<ServiceCall> graph(TimeRange range) {
    return entries(stored.catalogue().serviceGraph(environment, range), timeline.recent);
  }

  /** Whether the last hours were read completely, so that missing work is a pause. */
  boolean isComplete() {
    return hasLastHours && stored.call().shards().warnings().isEmpty();
  }

  /** The warnings and statistics of all reads so far. */
  ReadOutcome outcome() {
    return new ReadOutcome(List.copyOf(warnings), stored.call().budget().statistics());
  }

  ServiceWork newWork(Subject subject) {
    // Only a service's history is long enough to show that a pause recurs each night.
    return new ServiceWork(
        timeline,
        subject.operation().isEmpty()
            ? calendar
            : new Pause.Calendar(calendar.zone(), calendar.isClosed(), Timeline.HOUR));
  }

  StateDecision decide(Subject subject, ServiceWork work) {
    return new StateDecision(
        work.histories().stream().map(one -> recoveries.apply(subject, one)).toList(),
        isComplete(),
        corrections.acceptedAt(subject));
  }

  /** The states without the symptoms of incidents. */
  List<SubjectState> states(Map<Subject, ServiceWork> subjects) {
    List<SubjectState> states = new ArrayList<>();
    subjects.forEach((subject, work) ->
        states.add(describe(subject, work, decide(subject, work).state(List.of())).build()));
    return states;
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

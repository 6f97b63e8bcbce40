package io.heliograph.analysis.state;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import io.heliograph.analysis.state.WorkSource.Completed;
import io.heliograph.api.v1.SubjectState.State;
import io.heliograph.tracestore.catalogue.ServiceBatch;
import io.heliograph.tracestore.catalogue.WorkSelection;
import io.heliograph.tracestore.catalogue.WorkSeries;
import io.heliograph.tracestore.red.Steps;
import io.heliograph.wire.trace.SpanWork;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Reads the work of one batch of services, with all their environments and namesakes. Confined to
 * the call's thread.
 */
final class ServiceReads {

  /** The work to skip in order to find jobs and closed services. */
  static final Map<String, Set<SpanWork>> ONLY_RUNS =
      Map.of(
          "", EnumSet.complementOf(EnumSet.of(SpanWork.RUN, SpanWork.MESSAGE, SpanWork.REQUEST)));

  static final Set<SpanWork> NO_WORK = Set.of(SpanWork.NONE, SpanWork.PROBE, SpanWork.EMPTY_POLL);

  /** Fractions of long spans are summed, so another order could change a figure's last digits. */
  private static final Comparator<Completed> ORDER =
      Comparator.comparingInt((Completed one) -> one.labels().kind())
          .thenComparing(one -> one.labels().entry())
          .thenComparing(Completed::hasLateErrors);

  /** The memory of a series besides its steps: its share of a subject's work, and its history. */
  private static final int SERIES_BYTES = 2300;

  private final Reading reading;
  private final Timeline timeline;
  private final WorkSource source;
  private final Optional<SliceReads> slices;
  private final ServiceBatch batch;
  private final Map<Subject, ServiceWork> subjects = new HashMap<>();
  private final Map<String, Set<SpanWork>> skipped = new HashMap<>();

  /**
   * @param slices those of the source, if it reads the history
   */
  ServiceReads(
      Reading reading, WorkSource source, Optional<SliceReads> slices, ServiceBatch batch) {
    this.reading = reading;
    this.timeline = reading.timeline;
    this.source = source;
    this.slices = slices;
    this.batch = batch;
  }

  /**
   * Reads a day of each service. The week before is read only for those that have rare work or a
   * pause, unless their activity is recorded.
   */
  Map<Subject, ServiceWork> read(List<Steps> periods) {
    for (Steps steps : periods) {
      series(batch, skipped, steps).forEach(this::add);
      subjects.forEach((subject, work) -> {
        String name = subject.node().name();
        if (!name.isEmpty() && !skipped.containsKey(name) && work.hasWork()) {
          skipped.put(name, NO_WORK);
        }
      });
    }
    new StartReads(reading, slices).addTo(subjects);
    if (periods.contains(timeline.day)) {
      readWeek();
      new EarlierWork(reading, subjects).add(batch);
      ShortPauses.read(reading, subjects);
    }
    followRenames();
    MovedTraffic.read(reading, subjects);
    subjects.values().removeIf(ServiceWork::isGone);
    return subjects;
  }

  /**
   * A deploy that adds a namespace moves the spans of {@code /api} to {@code shop/api}, so the
   * former is not silent. The same holds for an environment. The deploy may also bring a fault, so
   * the history becomes the baseline of the successor, if there is only one.
   */
  private void followRenames() {
    Map<Subject, List<Subject>> renamed = new TreeMap<>(Comparator.comparing(Subject::toString));
    ListMultimap<String, Subject> byName = Multimaps.index(subjects.keySet(), Subject::lastName);
    subjects
        .keySet()
        .forEach(old -> {
          List<Subject> successors = successors(old, byName.get(old.lastName()));
          if (!successors.isEmpty()) {
            renamed.put(old, successors);
          }
        });
    renamed.forEach((old, successors) -> {
      ServiceWork work = requireNonNull(subjects.remove(old));
      if (successors.size() == 1 && !renamed.containsKey(successors.getFirst())) {
        requireNonNull(subjects.get(successors.getFirst())).inherit(work);
      }
    });
  }

  private List<Subject> successors(Subject old, List<Subject> namesakes) {
    ServiceWork work = requireNonNull(subjects.get(old));
    if (work.histories().stream().noneMatch(one -> isSilent(one) || one.pause().hasStopped())) {
      return List.of();
    }
    return namesakes.stream()
        .filter(old::isQualifiedBy)
        .filter(one -> {
          ServiceWork next = requireNonNull(subjects.get(one));
          return !next.histories().isEmpty() && next.succeeds(work);
        })
        .toList();
  }

  static boolean isSilent(RequestHistory history) {
    return history.symptom().filter(one -> one.state() == State.STATE_SILENT).isPresent();
  }

  private void readWeek() {
    Set<String> wanted = reading.known.isCurrent() ? new HashSet<>() : absentToday();
    subjects.forEach((subject, work) -> {
      if (!isRecorded(work) && (needsWeek(work.histories()) || work.hasRareMessages())) {
        wanted.add(subject.node().name());
      }
    });
    if (!wanted.isEmpty()) {
      Set<String> plain =
          wanted.stream().map(reading.stored::plainName).collect(Collectors.toSet());
      series(new ServiceBatch(plain, false), skipped, timeline.week).stream()
          .filter(one -> wanted.contains(one.labels().service()))
          .forEach(this::add);
    }
  }

  /** Recorded traffic has no durations, so a quiet service still needs the week as its baseline. */
  private boolean isRecorded(ServiceWork work) {
    return reading.known.isCurrent()
        && !work.known().recorded().isEmpty()
        && work.histories().stream()
            .anyMatch(one -> one.kind() == WorkKind.RUNS || one.samples() >= Requests.FEW);
  }

  private static boolean needsWeek(List<RequestHistory> histories) {
    return histories.stream()
            .allMatch(one -> one.kind().isEvidence() && one.samples() < Requests.FEW)
        || histories.stream()
            .anyMatch(one ->
                (one.kind() == WorkKind.RUNS && one.samples() < Requests.FEW)
                    || one.pause().hasStopped());
  }

  /** The services with work in the last days that the day does not have. */
  private Set<String> absentToday() {
    Set<String> services = new HashSet<>();
    for (Completed runs : series(batch, ONLY_RUNS, timeline.lastDays)) {
      WorkSeries one = runs.labels();
      ServiceWork work = subjects.get(Subject.service(one.service()).in(one.environment()));
      if (work == null
          || !work.hasWork()
          || (!work.has(reading.operation(one))
              && reading.operation(one).work() != SpanWork.REQUEST)) {
        services.add(one.service());
      }
    }
    return services;
  }

  private List<Completed> series(
      ServiceBatch services, Map<String, Set<SpanWork>> unwanted, Steps steps) {
    WorkSelection selection =
        new WorkSelection(reading.corrections.operations(), Map.copyOf(unwanted));
    return reading
        .entries(source.read(reading.environment, services, selection, steps), steps)
        .stream()
        .sorted(ORDER)
        .toList();
  }

  private void add(Completed work) {
    reading.stored.call().budget().reserve(SERIES_BYTES);
    WorkSeries series = work.labels();
    subjects
        .computeIfAbsent(
            Subject.service(series.service()).in(series.environment()), reading::newWork)
        .add(reading.operation(series), work.pieces());
  }
}

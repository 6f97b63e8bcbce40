package io.heliograph.analysis.state;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import io.heliograph.analysis.schedule.Activity;
import io.heliograph.analysis.schedule.Period;
import io.heliograph.analysis.schedule.RunStarts;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.catalogue.ServiceBatch;
import io.heliograph.tracestore.catalogue.WorkSelection;
import io.heliograph.tracestore.catalogue.WorkSeries;
import io.heliograph.tracestore.red.Red;
import io.heliograph.tracestore.red.Steps;
import io.heliograph.wire.trace.SpanWork;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reads when the runs of stated jobs started. The steps of a state cannot show one missed run among
 * frequent ones: with steps that begin at second 20, runs at 10:00:15 and 10:01:25 leave one empty.
 * Confined to the call's thread.
 */
final class StartReads {
  private record Job(Subject subject, String name) {}

  private final Reading reading;
  private final Optional<SliceReads> history;
  private final ListMultimap<Job, Period> found = ArrayListMultimap.create();

  /**
   * @param history has loaded the last hours; empty to read the rollups
   */
  StartReads(Reading reading, Optional<SliceReads> history) {
    this.reading = reading;
    this.history = history;
  }

  void addTo(Map<Subject, ServiceWork> subjects) {
    List<Job> jobs =
        subjects.entrySet().stream()
            .flatMap(one ->
                one.getValue().known().stated().keySet().stream()
                    .map(name -> new Job(one.getKey(), name)))
            .toList();
    if (jobs.isEmpty()) {
      return;
    }
    TimeRange hours = reading.timeline.earlier.range();
    long since = hours.startUnixNanos();
    long narrowFrom = hours.endUnixNanos() / Activity.SLOT * Activity.SLOT;
    read(jobs, new Steps(new TimeRange(since, narrowFrom), Activity.SLOT));
    read(jobs, new Steps(new TimeRange(narrowFrom, reading.timeline.time), Timeline.SLICE));
    subjects.forEach((subject, work) -> {
      for (String name : work.known().stated().keySet()) {
        work.addStarts(
            name, new RunStarts(since, Activity.of(found.get(new Job(subject, name)).stream())));
      }
    });
  }

  private void read(List<Job> jobs, Steps steps) {
    ServiceBatch batch =
        reading.stored.select(jobs.stream().map(one -> one.subject.node().name()).toList());
    Set<String> names = jobs.stream().map(Job::name).collect(Collectors.toSet());
    history.ifPresentOrElse(
        slices -> readHistory(slices, batch, names, steps), () -> readRollups(batch, names, steps));
  }

  /** Slices also have hidden namesakes, but those are no subjects, so their starts are not used. */
  private void readHistory(SliceReads slices, ServiceBatch batch, Set<String> names, Steps steps) {
    Red sum = new Red(_ -> {});
    WorkSlice.Visitor count =
        (key, start, encoded) -> {
          if (names.contains(key.labels().name())) {
            sum.clear();
            sum.include(encoded);
            add(key.labels(), start, steps, sum);
          }
        };
    long end = steps.range().endUnixNanos();
    for (long at = steps.range().startUnixNanos(); at < end; at += steps.stepNanos()) {
      slices
          .slice(WorkSlice.SliceId.of(at, Math.min(end, at + steps.stepNanos())))
          .forEach(batch, count);
    }
  }

  private void readRollups(ServiceBatch batch, Set<String> names, Steps steps) {
    var onlyJobs = new WorkSelection(names, Map.of("", EnumSet.allOf(SpanWork.class)));
    for (WorkSeries series :
        reading.entries(reading.stored.read(reading.environment, batch, onlyJobs, steps), steps)) {
      series.steps().forEach(step -> add(series, step.startUnixNanos(), steps, step.red()));
    }
  }

  private void add(WorkSeries series, long start, Steps steps, Red runs) {
    found.put(
        new Job(Subject.service(series.service()).in(series.environment()), series.name()),
        new Period(start, start + steps.stepNanos(), runs.storedSpanCount(), 0, 0));
  }
}

package io.heliograph.analysis.state;

import io.heliograph.analysis.schedule.Activity;
import io.heliograph.analysis.schedule.ActivityDocuments;
import io.heliograph.analysis.schedule.Period;
import io.heliograph.analysis.schedule.StatedSchedule;
import io.heliograph.tracestore.catalogue.ServiceBatch;
import io.heliograph.wire.trace.SpanWork;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Adds the work that the spans of a query do not show: the earlier runs of rare jobs, traffic that
 * has not resumed after a weekend, and stated jobs that have never run. Confined to the call's
 * thread.
 */
record EarlierWork(Reading reading, Map<Subject, ServiceWork> subjects) {

  /** Irregular runs, such as the spans of a startup, are listed for this long. */
  private static final long IRREGULAR_AGE_MAX = 4 * Timeline.DAY;

  private static final Map<String, SpanWork> WORKS =
      Map.of(
          "RUN",
          SpanWork.RUN,
          "REQUEST",
          SpanWork.REQUEST,
          "MESSAGE",
          SpanWork.MESSAGE,
          "REQUESTS",
          SpanWork.REQUEST,
          "MESSAGES",
          SpanWork.MESSAGE);

  void add(ServiceBatch batch) {
    for (String service : reading.known.services(batch)) {
      List<String> recordedIn = reading.known.environments(service).toList();
      recordedIn.stream()
          .filter(this::isSelected)
          .forEach(environment -> {
            ServiceWork work = work(service, environment);
            for (ActivityDocuments.Entry entry : work.known().recorded()) {
              SpanWork kind = WORKS.get(entry.key().work());
              if (kind != null && entry.key().isTraffic()) {
                addTraffic(work, kind, entry.activity());
              } else if (kind != null) {
                addRuns(work, reading.operation(service, entry.key().operation(), kind), entry);
              }
            }
          });
      reading.known.stated().get(service).forEach(one -> addIfNeverRun(service, recordedIn, one));
    }
  }

  private boolean isSelected(String environment) {
    return reading.environment.orElse(environment).equals(environment);
  }

  private ServiceWork work(String service, String environment) {
    return subjects.computeIfAbsent(Subject.service(service).in(environment), reading::newWork);
  }

  private long dayStart() {
    return reading.timeline.day.range().startUnixNanos();
  }

  private void addRuns(ServiceWork work, ServiceWork.Operation job, ActivityDocuments.Entry entry) {
    List<Requests> read = work.pieces(job);
    boolean isStated = work.known().stated().containsKey(job.name());
    if ((job.work() != SpanWork.RUN && !entry.isScheduled())
        || read.size() >= Requests.FEW
        || (read.isEmpty() && !isStated && !mayRunAgain(entry))) {
      return;
    }
    long first = read.stream().mapToLong(Requests::start).reduce(dayStart(), Math::min);
    work.add(
        job,
        work
            .known()
            .runs(job.name())
            .filter(one -> one.end() <= first && StepPeriods.end(one) <= first)
            .latest(Requests.FEW)
            .periods()
            .stream()
            .map(StepPeriods::step)
            .toList());
  }

  /** Three evenly spaced runs can be those of a monthly job. */
  private boolean mayRunAgain(ActivityDocuments.Entry entry) {
    List<Period> runs = entry.activity().latest(3).periods();
    long age = reading.timeline.end - runs.getLast().end();
    if (runs.size() < 3) {
      return age < IRREGULAR_AGE_MAX;
    }
    long gap = runs.get(2).start() - runs.get(1).start();
    boolean isEven = Math.abs(runs.get(1).start() - runs.get(0).start() - gap) < gap / 5;
    return age
        < IRREGULAR_AGE_MAX + (isEven ? gap : 0) + (entry.isScheduled() ? Pause.OVERDUE_MAX : 0);
  }

  /** The last periods give the rate at which the traffic is expected to resume. */
  private void addTraffic(ServiceWork work, SpanWork kind, Activity activity) {
    long last = activity.last().end();
    if (last <= dayStart()
        && last > reading.timeline.week.range().startUnixNanos()
        && !work.hasAny(kind)) {
      work.add(
          new ServiceWork.Operation(kind, "(earlier)", true),
          activity.latest(3).periods().stream().map(StepPeriods::step).toList());
    }
  }

  private void addIfNeverRun(String service, List<String> recordedIn, StatedSchedule schedule) {
    var job = reading.operation(service, schedule.message().getOperation(), SpanWork.RUN);
    String named = schedule.message().getEnvironment();
    List<String> environments =
        Stream.concat(
                recordedIn.stream(),
                subjects.keySet().stream()
                    .filter(one -> one.node().name().equals(service))
                    .map(Subject::environment))
            .filter(schedule::appliesIn)
            .sorted()
            .toList();
    // With a filter, the job may run in an environment that was not read.
    boolean mayHaveRun =
        environments.stream()
            .anyMatch(one -> !isSelected(one) || !work(service, one).pieces(job).isEmpty());
    String environment = environments.isEmpty() ? named : environments.getFirst();
    if (!mayHaveRun && isSelected(environment)) {
      work(service, environment)
          .add(job, List.of(Requests.none(dayStart() - Timeline.HOUR, dayStart())));
    }
  }
}

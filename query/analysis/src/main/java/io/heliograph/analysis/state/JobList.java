package io.heliograph.analysis.state;

import io.heliograph.analysis.schedule.Period;
import io.heliograph.api.v1.Job;
import io.heliograph.api.v1.SubjectState;
import io.heliograph.tracestore.catalogue.ServiceBatch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Describes the jobs of services. */
final class JobList {

  private static final int RUNS_MAX = 20;

  private JobList() {}

  /**
   * @param service empty for all
   */
  static List<Job> read(WorkStates work, Reading reading, String service) {
    ServiceBatch selected = reading.stored.select(service.isEmpty() ? List.of() : List.of(service));
    List<String> names = reading.stored.names().resolve(service);
    return work.services(reading, selected, batch -> jobs(reading, batch)).stream()
        .filter(one -> service.isEmpty() || names.contains(one.getState().getNode().getName()))
        .sorted(
            Comparator.comparing(
                Job::getState,
                Comparator.comparing((SubjectState one) -> one.getNode().getName())
                    .thenComparing(SubjectState::getOperation)
                    .thenComparing(SubjectState::getEnvironment)))
        .toList();
  }

  private static List<Job> jobs(Reading reading, Map<Subject, ServiceWork> batch) {
    List<Job> jobs = new ArrayList<>();
    batch.forEach((subject, work) ->
        work.jobs()
            .forEach((name, history) -> {
              SubjectState.Builder state =
                  reading
                      .decide(subject, List.of(history))
                      .state(Reading.describe(subject, work))
                      .with(List.of());
              jobs.add(
                  job(history.pause())
                      .setState(state.setOperation(name).clearIgnoredOperations())
                      .build());
            }));
    return jobs;
  }

  private static Job.Builder job(Pause pause) {
    Job.Builder job = Job.newBuilder();
    pause
        .timetable()
        .ifPresent(timetable -> {
          pause.due().ifPresent(due -> job.setNextRunUnixNano(due.time()));
          pause
              .stated()
              .ifPresentOrElse(
                  one -> job.setSchedule(one.message()).setScheduleName(one.name()),
                  () -> job.setGuessedSchedule(timetable.describe()));
        });
    for (Period one : pause.activity().latest(RUNS_MAX).periods()) {
      job.addRunsBuilder()
          .setCount(one.count())
          .setErrorCount(one.errors())
          .setDurationNanos(one.durationNanos())
          .getRangeBuilder()
          .setStartUnixNano(one.start())
          .setEndUnixNano(one.end());
    }
    return job;
  }
}

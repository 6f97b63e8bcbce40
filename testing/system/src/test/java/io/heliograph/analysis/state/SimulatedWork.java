package io.heliograph.analysis.state;

import static io.heliograph.analysis.state.WorkSteps.MINUTE;

import io.heliograph.api.v1.SubjectState;
import io.heliograph.demo.fleet.FleetSpan;
import io.heliograph.tracestore.red.DurationBuckets;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;

/** Sums the requests of one service and environment in the steps of a timeline, without a store. */
final class SimulatedWork {

  private static final Pause.Calendar CALENDAR = new Pause.Calendar(ZoneOffset.UTC, _ -> false);

  private final FleetSpan first;
  private final List<FleetSpan> minute = new ArrayList<>();
  private final List<Requests> steps = new ArrayList<>();

  SimulatedWork(FleetSpan first) {
    this.first = first;
  }

  void add(FleetSpan span) {
    minute.add(span);
  }

  void finishMinute(long end) {
    if (minute.isEmpty()) {
      return;
    }
    int count = minute.size();
    double errors = (double) minute.stream().filter(FleetSpan::isFailed).count();
    Durations[] durations =
        minute.stream()
            .map(span ->
                new Durations(DurationBuckets.of(span.durationNanos()), new double[] {1}, 0))
            .toArray(Durations[]::new);
    steps.add(
        new Requests(
            end - MINUTE, end, Share.of(count, count, errors / count), Durations.sum(durations)));
    minute.clear();
  }

  /** The timeline must end at a multiple of five minutes. */
  SubjectState state(Timeline timeline) {
    List<Requests> pieces =
        steps.stream()
            .filter(one ->
                one.start() >= timeline.day.range().startUnixNanos() || one.equals(steps.getLast()))
            .map(one -> widened(one, timeline))
            .toList();
    steps.clear();
    steps.addAll(timeline.steps(pieces));
    WorkKind kind = first.kind() == FleetSpan.Kind.CONSUMER ? WorkKind.MESSAGES : WorkKind.REQUESTS;
    RequestHistory history = new RequestHistory(kind, "", steps, timeline.end, CALENDAR);
    SubjectState.Builder state =
        new StateDecision(List.of(history), true, 0)
            .state(SubjectState.newBuilder())
            .with(List.of());
    state.getNodeBuilder().setName(first.pod().service().name());
    return state.setEnvironment(first.pod().environment().label()).build();
  }

  private static Requests widened(Requests step, Timeline timeline) {
    if (timeline.recent.range().contains(step.start())) {
      return step;
    }
    long width =
        (timeline.earlier.range().contains(step.start()) ? timeline.earlier : timeline.day)
            .stepNanos();
    long start = step.start() / width * width;
    return new Requests(start, start + width, step.errors(), step.durations());
  }
}

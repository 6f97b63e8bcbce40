package io.heliograph.metricstore.span;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.heliograph.base.process.Workers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Gatherers;

/** The spans of a request, in its order. Confined to one thread at a time. */
final class RequestSpans implements DecodedRequest {

  /** An open step takes 5 kB, even for one span. */
  private static final int STEPS_MAX = 1_000;

  private final List<CountedSpan> spans;
  private final RequestCalls calls;
  private final LongSummaryStatistics ends = new LongSummaryStatistics();
  private final StepKey key = new StepKey();

  RequestSpans(List<CountedSpan> spans) {
    this.spans = spans;
    this.calls = new RequestCalls(spans);
    spans.forEach(span -> ends.accept(span.countedUnixNanos()));
  }

  /** Divides a request with very many steps by time, so that the earlier ones can close first. */
  List<RequestSpans> inParts() {
    if (spans.size() <= STEPS_MAX
        || ends.getMax() - ends.getMin() < STEPS_MAX * SpanSteps.STEP_NANOS) {
      return List.of(this);
    }
    Map<Long, List<CountedSpan>> byStep =
        spans.stream()
            .collect(
                groupingBy(
                    span -> span.countedUnixNanos() / SpanSteps.STEP_NANOS,
                    TreeMap::new,
                    toList()));
    return byStep.size() <= STEPS_MAX
        ? List.of(this)
        : byStep.values().stream()
            .gather(Gatherers.windowFixed(STEPS_MAX))
            .map(steps -> new RequestSpans(steps.stream().flatMap(List::stream).toList()))
            .toList();
  }

  /**
   * Has the spans and their calls counted, and returns the end times of the omitted spans by
   * service.
   *
   * @param oldestUnixNanos late spans that end before this are omitted
   */
  Map<String, LongSummaryStatistics> countIn(
      TenantSteps steps, long oldestUnixNanos, boolean withLocations, Workers workers) {
    Map<String, LongSummaryStatistics> lateEnds = new HashMap<>();
    long oldest = Math.min(oldestUnixNanos, steps.closedEndUnixNanos());
    RequestSpans kept = ends.getMin() < oldest ? since(oldest, lateEnds) : this;
    steps.pipeline().add(kept.spans.size(), () -> kept.pair(steps, withLocations), workers);
    steps.sawItems(kept.spans.size(), kept.ends.getMin());
    steps.sawSpans(Math.max(0, ends.getMax()));
    return lateEnds;
  }

  private RequestSpans since(long oldestUnixNanos, Map<String, LongSummaryStatistics> lateEnds) {
    List<CountedSpan> inTime = new ArrayList<>();
    for (CountedSpan span : spans) {
      if (span.countedUnixNanos() < oldestUnixNanos) {
        lateEnds
            .computeIfAbsent(
                StepKey.plain(span.origin().service()).utf8(), _ -> new LongSummaryStatistics())
            .accept(span.countedUnixNanos());
      } else {
        inTime.add(span);
      }
    }
    return new RequestSpans(inTime);
  }

  private Runnable pair(TenantSteps steps, boolean withLocations) {
    List<CallPairing.Call> completed = steps.calls().pair(calls);
    return () -> {
      Counter counter = new Counter(steps, withLocations, /* isInherited= */ false, key);
      spans.forEach(counter::count);
      steps.takeWeights(spans, withLocations);
      if (ends.getMin() < steps.closedEndUnixNanos()) {
        spans.forEach(counter::countDelayed);
      }
      steps.calls().count(calls, completed);
    };
  }

  /** Counts a span again with the weight that it has inherited, without its call. */
  static void countAgain(CountedSpan span, TenantSteps steps, boolean withLocations) {
    Counter counter = new Counter(steps, withLocations, /* isInherited= */ true, new StepKey());
    counter.count(span);
    counter.countDelayed(span);
  }

  private record Counter(
      TenantSteps steps, boolean withLocations, boolean isInherited, StepKey key) {

    void count(CountedSpan span) {
      count(span, steps.step(span.countedUnixNanos()));
    }

    void countDelayed(CountedSpan span) {
      OpenStep step =
          steps.delayedStep(DelayedStep.SPANS, span.origin().service(), span.countedUnixNanos());
      if (step != null) {
        count(span, step);
      }
    }

    private void count(CountedSpan span, OpenStep step) {
      span.operation()
          .in(step.operations(), steps.known(), key)
          .add(span, isInherited, steps.thresholds());
      CountedSpan.Origin origin = span.origin();
      if (origin.version() != null) {
        origin.version().in(step.versions(), steps.knownVersions(), key).add(span.weight());
      }
      RequestKey<OutcomeSums> instance =
          withLocations ? origin.instanceWithLocations() : origin.instance();
      if (instance != null && span.isRequest()) {
        instance
            .in(step.instances(), steps.knownInstances(), key)
            .add(span.weight(), span.statusCode() == OperationSums.ERROR, span.logMillis());
      }
      for (int i = 0; i < span.exceptions().size(); i++) {
        RequestKey<OpenStep.Count> pattern = span.exceptions().get(i);
        pattern.in(step.errorPatterns(), steps.knownPatterns(), key).add(span.weight());
      }
    }
  }
}

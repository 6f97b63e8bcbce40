package io.heliograph.analysis.cause.evidence;

import com.google.common.collect.Lists;
import com.google.common.math.DoubleMath;
import io.heliograph.analysis.cause.evidence.Inheritance.Link;
import io.heliograph.analysis.cause.sample.SampledSpan;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the services that are blocked: their workers or connections wait for a target that has
 * become slow. Such a service queues or rejects its other work, and so looks faulty itself.
 */
final class Waits {

  /** One worker that waits for half of the time. */
  private static final double CONCURRENCY_MIN = 0.5;

  /** A call is long from this multiple of its usual time. A busy caller seldom measures that. */
  static final double LONG_FACTOR = 4;

  /** A caller that multiplies its calls may have made its target slow. */
  private static final double AMPLIFICATION_MIN = 2;

  /** Calls that block their caller are evidence from this multiple of their usual time. */
  private static final double BLOCKING_FACTOR_MIN = 20;

  private static final double BLOCKING_STRENGTH_MAX = 3;

  private record Call(SpanNode span, SampledSpan entry) {}

  private Waits() {}

  /** Marks the long calls that take most of their request's time. A timeout often fails no span. */
  static void markLongCalls(Compared<ServiceRequest> requests) {
    served(requests)
        .flatMap(request ->
            request.calls().stream().map(call -> new Call(call, request.entry().span)).toList())
        .groupBy(call -> List.of(call.span.operation(), call.span.type().peer()))
        .values()
        .stream()
        .filter(Compared::hasBoth)
        .forEach(calls -> {
          double longNanos =
              LONG_FACTOR
                  * SpanNode.durationNanos(Lists.transform(calls.before(), Call::span), 0.9);
          calls.now().stream()
              .filter(call -> call.span.span.durationNanos() > longNanos)
              .forEach(Waits::mark);
        });
  }

  private static void mark(Call call) {
    long nanos = call.span.span.durationNanos();
    if (2 * nanos > call.entry.durationNanos() && call.entry.type().isFailed()) {
      call.span.markAsOverdue();
    }
  }

  /** A call that belongs to no request may be a poll. */
  private static Compared<ServiceRequest> served(Compared<ServiceRequest> requests) {
    return requests.filter(request -> !request.entry().isOutgoing());
  }

  /**
   * The strength of very long calls that keep a connection busy: 1 for one, and 1 more with each
   * doubling. A lock lets only as many wait as there are connections, too few for a statistical
   * test.
   */
  static double blockingStrength(Compared<SpanNode> calls, TimingShift shift, Exposure exposure) {
    if (shift.addedSeconds() < CONCURRENCY_MIN * exposure.seconds()) {
      return 0;
    }
    double longNanos = BLOCKING_FACTOR_MIN * SpanNode.durationNanos(calls.before(), 0.9);
    long count = calls.now().stream().filter(call -> call.span.durationNanos() > longNanos).count();
    return count == 0 || shift.addedSeconds() * 1e9 < longNanos * calls.now().size()
        ? 0
        : Math.min(BLOCKING_STRENGTH_MAX, 1 + DoubleMath.log2((double) count));
  }

  /**
   * By Little's law, the time in calls per second is the mean number of concurrent calls. A caller
   * is blocked if a target adds more of them than the caller used to have requests.
   */
  static Set<Link> find(Compared<ServiceRequest> requests, CallTargets targets, Exposure exposure) {
    Set<Link> found = new HashSet<>();
    served(requests)
        .groupBy(request -> request.entry().service())
        .forEach((service, own) -> {
          double usual =
              SpanNode.totalNanos(Lists.transform(own.before(), ServiceRequest::entry))
                  / 1e9
                  / exposure.baselineSeconds();
          own.flatMap(ServiceRequest::calls)
              .groupBy(targets::of)
              .forEach((target, calls) -> {
                if (calls.hasBoth()
                    && blocks(calls, Math.max(CONCURRENCY_MIN, usual) * exposure.seconds())) {
                  found.add(new Link(Clue.service(service), target));
                }
              });
        });
    return found;
  }

  private static boolean blocks(Compared<SpanNode> calls, double addedSecondsMin) {
    double now = SpanNode.totalNanos(calls.now());
    double expected =
        SpanNode.totalNanos(calls.before()) / calls.before().size() * calls.now().size();
    return now >= LONG_FACTOR * expected
        && (now - expected) / 1e9 >= addedSecondsMin
        && SpanNode.perTrace(calls.now()) < AMPLIFICATION_MIN * SpanNode.perTrace(calls.before());
  }
}

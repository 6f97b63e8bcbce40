package io.heliograph.analysis.cause.evidence;

import com.google.common.collect.Lists;
import io.heliograph.analysis.cause.sample.Instance;
import io.heliograph.base.location.Effect;
import io.heliograph.base.location.LocationAnomaly;
import io.heliograph.base.location.LocationComparison;
import io.heliograph.base.location.Outcomes;
import io.heliograph.base.location.PodGroup;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** A part of a pod's work that its location can affect. None includes the work of callees. */
enum PodMeasure {
  OWN_WORK("%d services %s there"),
  CALLS_MADE("the calls of %d services %s from there"),
  CALLS_RECEIVED("the calls to %d services %s there");

  /**
   * A request or call.
   *
   * @param pod the instance for which it counts
   */
  record Item(SpanNode span, Instance pod, long nanos, boolean isFailed) {
    /** The items of one kind take about equally long. */
    private List<Object> kind() {
      return List.of(
          span.operation(),
          span.type().peer(),
          span.statement(),
          span.isCall() && span.callee().isPresent());
    }
  }

  private final String clause;

  PodMeasure(String clause) {
    this.clause = clause;
  }

  /** Such as "14 services are slow there". */
  String describe(LocationAnomaly anomaly) {
    return clause.formatted(
        anomaly.services().size(), anomaly.effect() == Effect.LATENCY ? "are slow" : "fail");
  }

  List<Item> items(ServiceRequest request) {
    SpanNode entry = request.entry();
    return switch (this) {
      case OWN_WORK ->
          List.of(
              new Item(
                  entry,
                  entry.type().instance(),
                  request.selfNanos(),
                  FailureClues.originates(request, span -> span.type().isFailed())));
      case CALLS_MADE -> Lists.transform(request.calls(), call -> call(call, call));
      case CALLS_RECEIVED ->
          request.calls().stream()
              .filter(CallClues::hasServerSpan)
              .map(call -> call(call, call.callee().orElseThrow()))
              .toList();
    };
  }

  private static Item call(SpanNode call, SpanNode end) {
    boolean isFailed =
        call.type().isFailed()
            && call.callee().filter(callee -> callee.type().isFailed()).isEmpty();
    return new Item(call, end.type().instance(), CallClues.transitNanos(call), isFailed);
  }

  /** A slow database slows all of its callers' calls, so calls need peers to blame a location. */
  List<LocationAnomaly> compare(Compared<Item> items) {
    Collection<PodGroup> groups = groups(items);
    return this == OWN_WORK
        ? LocationComparison.ofOwnWork(groups)
        : LocationComparison.ofRequests(groups, Set.of());
  }

  /** Times are relative to their kind's, so that a pod's mix of operations has no effect. */
  private static Collection<PodGroup> groups(Compared<Item> items) {
    Map<PodGroup.Key, PodGroup> groups = new LinkedHashMap<>();
    IdentityHashMap<Instance, PodGroup> byPod = new IdentityHashMap<>();
    Function<Item, PodGroup> group =
        item ->
            byPod.computeIfAbsent(
                item.pod,
                pod ->
                    groups.computeIfAbsent(
                        new PodGroup.Key(pod.service(), pod.environment(), pod.locations()),
                        PodGroup::new));
    for (Compared<Item> kind : items.groupBy(Item::kind).values()) {
      List<Item> reference = kind.before().isEmpty() ? kind.now() : kind.before();
      double floor =
          Math.max(
              1,
              TimingShift.FLOOR
                  * SpanNode.durationNanos(Lists.transform(reference, Item::span), 0.5));
      double mean =
          reference.stream()
              .mapToDouble(item -> Math.log(item.nanos + floor))
              .average()
              .orElseThrow();
      BiConsumer<Outcomes, Item> observe =
          (sums, item) ->
              sums.observe(1, item.isFailed ? 1 : 0, Math.log(item.nanos + floor) - mean);
      kind.now().forEach(item -> observe.accept(group.apply(item).now(), item));
      kind.before().forEach(item -> observe.accept(group.apply(item).before(), item));
    }
    return groups.values();
  }
}

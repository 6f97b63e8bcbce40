package io.heliograph.alertingruntime.detection.scoring;

import com.google.common.base.Suppliers;
import com.google.common.collect.BiMap;
import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.collect.SetMultimap;
import io.heliograph.alertingruntime.detection.step.SeenStep;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.tenant.ServiceId;
import io.heliograph.detection.DetectionSignal;
import io.heliograph.detection.Finding;
import io.heliograph.detection.Operation;
import io.heliograph.detection.ServiceHealth;
import io.heliograph.detection.Step;
import io.heliograph.detection.detector.Detector;
import io.heliograph.wire.trace.SpanWork;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Recognizes a deploy that adds a namespace to a service. Confined to one thread.
 *
 * <p>Such a deploy ends the spans of {@code /api}, and begins those of {@code shop/api}. The first
 * would look silent, and the second would have no baselines just when a fault is likely. But {@code
 * shop/api} can also be another team's new service, and only the end of the old spans shows which
 * it is.
 *
 * <p>Example: at 12:00, a new {@code shop/api} serves an operation of {@code /api}. From then on,
 * falling traffic of {@code /api} is not reported. Its last span arrives at 12:05, and at 12:06 its
 * baselines move to {@code shop/api}. If it still had spans after 13:00, both would remain separate
 * services.
 */
final class NamespaceMoves {
  private static final long ROLLOUT_SECONDS_MAX = 3_600;
  private static final long RETENTION_SECONDS = 86_400;

  /** The old identity has ended once it has missed this many calls, and at least a minute. */
  private static final int MISSED_CALLS = 20;

  private static final int MINUTE = 60;

  /**
   * Times are Unix seconds.
   *
   * @param pauseSeconds the silence after which the old identity has ended
   * @param lastOld the last step with spans of the old identity
   * @param end the step in which the baselines moved; 0 before that
   */
  private record Move(long start, long pauseSeconds, long lastOld, long end) {}

  /** By the new identity. */
  private final SortedMap<ServiceId, Move> moves =
      new TreeMap<>(Comparator.comparing(ServiceId::name).thenComparing(ServiceId::namespace));

  private final BiMap<String, ServiceId> ids;

  /**
   * @param ids a view of the detector's services by name
   */
  NamespaceMoves(BiMap<String, ServiceId> ids) {
    this.ids = ids;
  }

  /** Takes a step before it is scored, and returns the new name of each service that has moved. */
  Map<String, String> step(SeenStep step, Detector detector) {
    long now = step.unixSeconds();
    Supplier<SetMultimap<String, String>> spanNames = Suppliers.memoize(() -> spanNames(step));
    ids.forEach((name, id) -> {
      String old = ids.inverse().get(withoutNamespace(id));
      if (old != null
          && !old.equals(name)
          && !moves.containsKey(id)
          && beginsToServe(name, detector.operations(old), spanNames.get().get(name), detector)) {
        begin(name, old, now, detector.health()).ifPresent(move -> moves.put(id, move));
      }
    });
    Map<String, String> moved = new HashMap<>();
    moves.replaceAll((id, move) ->
        move.end == 0
            ? continued(id, move, step, spanNames.get().keySet(), detector, moved)
            : move);
    moves
        .values()
        .removeIf(move ->
            move.lastOld > move.start + ROLLOUT_SECONDS_MAX
                || (move.end != 0 && now > move.end + RETENTION_SECONDS));
    return moved;
  }

  private static boolean beginsToServe(
      String service, List<Operation> ofOld, Set<String> spanNames, Detector detector) {
    Set<String> work =
        ofOld.stream()
            .map(Operation::name)
            .filter(name -> !SpanWork.isProbe(name))
            .collect(Collectors.toSet());
    return !work.isEmpty()
        && detector.operations(service).stream().map(Operation::name).noneMatch(work::contains)
        && spanNames.stream().anyMatch(work::contains);
  }

  /** Empty unless the service is new. */
  private static Optional<Move> begin(
      String service, String old, long now, List<ServiceHealth> all) {
    if (all.stream()
        .anyMatch(one ->
            one.service().equals(service)
                && one.learnedSinceUnixSeconds() < now - ROLLOUT_SECONDS_MAX)) {
      return Optional.empty();
    }
    return all.stream()
        .filter(one -> one.service().equals(old))
        .findAny()
        .map(one ->
            Math.clamp((long) (MISSED_CALLS / one.callsPerSecond()), MINUTE, ROLLOUT_SECONDS_MAX))
        .map(pause -> new Move(now, pause, now, 0));
  }

  /**
   * The move replaces the new identity's models, which would close an incident that it has. So that
   * ends first.
   */
  private Move continued(
      ServiceId id,
      Move move,
      SeenStep step,
      Set<String> active,
      Detector detector,
      Map<String, String> moved) {
    long now = step.unixSeconds();
    String name = ids.inverse().getOrDefault(id, "");
    String old = ids.inverse().getOrDefault(withoutNamespace(id), "");
    if (step.isIncomplete() || active.contains(old)) {
      return new Move(move.start, move.pauseSeconds, now, 0);
    }
    if (now - move.lastOld < move.pauseSeconds || hasIncident(name, detector)) {
      return move;
    }
    if (!detector.operations(old).isEmpty()) {
      moved.putIfAbsent(old, name);
    }
    return new Move(move.start, move.pauseSeconds, move.lastOld, now);
  }

  private static boolean hasIncident(String service, Detector detector) {
    return detector.incidents().stream()
        .flatMap(one -> one.alerts().stream())
        .anyMatch(one -> one.service().equals(service));
  }

  /** By service. */
  private static SetMultimap<String, String> spanNames(SeenStep step) {
    return step.counts().stream()
        .filter(one -> one.spans() > 0)
        .map(Step.Counts::operation)
        .filter(one -> one.role() == Operation.Role.SPANS)
        .collect(ImmutableSetMultimap.toImmutableSetMultimap(Operation::service, Operation::name));
  }

  /** Whether a finding is only about traffic that has gone to the new identity. */
  boolean explains(Finding finding) {
    ServiceId service = ids.get(finding.service());
    return finding.signal() == DetectionSignal.TRAFFIC
        && moves.entrySet().stream()
            .anyMatch(one -> {
              Move move = one.getValue();
              return finding.startUnixSeconds() >= move.start - MINUTE
                  && (withoutNamespace(one.getKey()).equals(service)
                      || (one.getKey().equals(service) && finding.startUnixSeconds() <= move.end));
            });
  }

  private static ServiceId withoutNamespace(ServiceId id) {
    return new ServiceId("", id.name());
  }

  void encode(ByteOutput out) {
    out.varint(moves.size());
    moves.forEach((id, move) -> {
      out.string(id.namespace());
      out.string(id.name());
      List.of(move.start, move.pauseSeconds, move.lastOld, move.end).forEach(out::u64);
    });
  }

  void decode(ByteInput in) {
    for (int remaining = in.count(); remaining > 0; remaining--) {
      moves.put(
          new ServiceId(in.string(), in.string()),
          new Move(in.u64(), in.u64(), in.u64(), in.u64()));
    }
  }
}

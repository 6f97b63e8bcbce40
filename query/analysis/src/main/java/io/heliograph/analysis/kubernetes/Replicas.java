package io.heliograph.analysis.kubernetes;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The numbers of pods that a workload should have and has.
 *
 * <p>A Deployment's own numbers hide a stuck rollout: it keeps 2 of 2 old pods available. Only its
 * new ReplicaSet, with 0 of 1, lacks a pod. So a workload is short of pods if any of its
 * controllers is.
 *
 * @param controllers the workload's own object if it has metrics, and its ReplicaSets
 */
record Replicas(String kind, List<ObjectStatus> controllers) {
  /** A ReplicaSet that got its first pod while an older one had pods. */
  record Rollout(ObjectKey replicaSet, long start) {}

  int desired(long time) {
    return sum(StatusField.DESIRED, time);
  }

  int available(long time) {
    return sum(StatusField.AVAILABLE, time);
  }

  private int sum(StatusField field, long time) {
    return ofKind(kind)
        .filter(one -> one.exists(time))
        .mapToInt(one -> (int) one.of(field).value(time))
        .sum();
  }

  private Stream<ObjectStatus> ofKind(String wanted) {
    return controllers.stream().filter(one -> one.key.kind().equals(wanted));
  }

  /** Whether both numbers are reported. */
  boolean areKnown(long time) {
    return ofKind(kind).anyMatch(one -> one.exists(time) && !Double.isNaN(missing(one, time)));
  }

  /** The most pods that a controller lacks. */
  int missing(long time) {
    return controllers.stream()
        .filter(one -> one.exists(time))
        .mapToInt(one -> (int) missing(one, time))
        .max()
        .orElse(0);
  }

  private static double missing(ObjectStatus controller, long time) {
    return controller.of(StatusField.DESIRED).value(time)
        - controller.of(StatusField.AVAILABLE).value(time);
  }

  /** The share of its desired pods that a controller has; 1 if it should have none. */
  static double availability(ObjectStatus controller, long time) {
    double missing = missing(controller, time);
    return missing > 0 && controller.exists(time)
        ? 1 - missing / controller.of(StatusField.DESIRED).value(time)
        : 1;
  }

  ObjectStatus leastAvailable(long time) {
    return Collections.min(controllers, Comparator.comparingDouble(one -> availability(one, time)));
  }

  /** The times at which a number may have changed, newest first. */
  private Stream<Long> changes(long time) {
    return controllers.stream()
        .flatMap(one ->
            Stream.concat(
                one.of(StatusField.DESIRED).until(time), one.of(StatusField.AVAILABLE).until(time)))
        .map(History.Run::first)
        .distinct()
        .sorted(Comparator.reverseOrder());
  }

  /** The start of the current shortage; {@code time} if there is none. */
  long shortSince(long time) {
    return changes(time).takeWhile(change -> missing(change) > 0).reduce(time, Math::min);
  }

  /** The last time at which a pod became available; 0 if none did. */
  long lastProgress(long time) {
    return controllers.stream()
        .flatMap(one -> one.of(StatusField.AVAILABLE).increases(time).stream())
        .reduce(0L, Math::max);
  }

  /** Whether it has fewer pods than before its shortage. A scale-up or a surge loses none. */
  boolean hasLostPods(long time) {
    return available(time) < desired(time)
        && (available(time) == 0 || available(time) < available(shortSince(time) - 1));
  }

  /** The time at which it was scaled to zero; empty if it should have pods, or never had any. */
  Optional<Long> scaledToZero(long time) {
    return areKnown(time) && changes(time).anyMatch(change -> desired(change) > 0)
        ? changes(time).takeWhile(change -> desired(change) == 0).reduce(Math::min)
        : Optional.empty();
  }

  /** The latest rollout or rollback that began in the range that was read. */
  Optional<Rollout> rollout(long time) {
    return activeSets(time)
        .flatMap(one -> rolloutOf(one, time).stream())
        .max(Comparator.comparingLong(Rollout::start));
  }

  /** All rollouts and rollbacks that began in the range that was read. */
  Stream<Rollout> rollouts(long time) {
    return ofKind(ObjectKey.REPLICA_SET).count() < 2
        ? Stream.empty()
        : changes(time).flatMap(change -> rollout(change).stream()).distinct();
  }

  /** A scale-up from zero is no rollout: the same ReplicaSet was the last to have pods. */
  private Optional<Rollout> rolloutOf(ObjectStatus set, long time) {
    long start = set.of(StatusField.DESIRED).since(time, run -> run.value() > 0);
    long own = lastActive(set, start - 1);
    return ofKind(ObjectKey.REPLICA_SET).anyMatch(other -> lastActive(other, start - 1) > own)
        ? Optional.of(new Rollout(set.key, start))
        : Optional.empty();
  }

  private static long lastActive(ObjectStatus set, long time) {
    return set.of(StatusField.DESIRED).lastTime(time, run -> run.value() > 0);
  }

  /**
   * The ReplicaSet of an unfinished rollout. If its start is unknown, it is one without an
   * available pod.
   */
  Optional<ObjectKey> incoming(long time) {
    return activeSets(time).count() < 2
        ? Optional.empty()
        : rollout(time)
            .map(Rollout::replicaSet)
            .or(() ->
                activeSets(time)
                    .filter(one ->
                        one.of(StatusField.AVAILABLE).lastTime(time, run -> run.value() > 0) == 0)
                    .map(one -> one.key)
                    .findFirst());
  }

  private Stream<ObjectStatus> activeSets(long time) {
    return ofKind(ObjectKey.REPLICA_SET)
        .filter(one -> one.exists(time) && one.of(StatusField.DESIRED).value(time) > 0);
  }
}

package io.heliograph.query.call;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.heliograph.base.log.LogEnds;
import io.heliograph.base.log.LogPosition;
import io.heliograph.base.warning.Warning;
import io.heliograph.base.warning.WarningKind;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.budget.ThinnedRange;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One call's requirements on shards, and its record of their responses. The warnings are added to
 * the call's response. Thread-safe.
 */
public final class CallShards {

  /**
   * The requirements.
   *
   * @param isStrong whether a shard must first apply all acknowledged data
   * @param needsAll whether a missing shard fails the call
   * @param isNested whether the call is itself a part of another server's call
   * @param isSubscription whether the call runs until it is cancelled, and mostly waits
   * @param store the only store that a shard waits for; empty for all
   */
  public record Policy(
      boolean isStrong, boolean needsAll, boolean isNested, boolean isSubscription, String store) {

    public static final Policy PARTIAL = new Policy(false, false, false, false, "");
    public static final Policy COMPLETE = new Policy(false, true, false, false, "");
    public static final Policy STRONG = new Policy(true, true, false, false, "");
    public static final Policy SUBSCRIPTION = new Policy(false, false, false, true, "");

    /** The policy of a part that runs for a call with this policy. */
    public Policy nested() {
      return new Policy(isStrong, needsAll, true, false, store);
    }

    /** For a call that reads one signal, and so need not wait for a lagging store of another. */
    public Policy reading(String signal) {
      return new Policy(isStrong, needsAll, isNested, isSubscription, signal);
    }
  }

  /**
   * The report that a remote part returns to its caller.
   *
   * @param missing the reason for each shard that the part could not reach
   * @param hasCopies whether the part read from other shards
   */
  public record Report(
      List<Warning> warnings,
      Map<Integer, String> missing,
      LogEnds required,
      boolean hasCopies,
      List<Horizon> horizons) {}

  /** The time up to which a shard has dropped a signal's data because of a size limit. */
  public record Horizon(int shard, String signal, long unixNanos) {

    /** A sentence in lower case, without a full stop. A single server is shard 0. */
    public String text() {
      return "%s has dropped its %s up to %s because of a size limit"
          .formatted(
              shard == 0 ? "the server" : "shard " + shard,
              signal,
              Instant.EPOCH.plusNanos(unixNanos).truncatedTo(ChronoUnit.SECONDS));
    }
  }

  private final Policy policy;
  private final Set<Warning> warnings = new LinkedHashSet<>();
  private final NavigableMap<Integer, String> missing = new TreeMap<>();
  private final Map<Integer, String> replicas = new HashMap<>();
  private final Map<Integer, String> preferred = new HashMap<>();
  private final Set<Horizon> horizons = new LinkedHashSet<>();
  private volatile Optional<LongSupplier> readStart = Optional.empty();
  private LogEnds required = LogEnds.NONE;
  private boolean hasMixedReplicas;
  private volatile Supplier<List<ThinnedRange>> thinned = List::of;

  public CallShards(Policy policy) {
    this.policy = policy;
  }

  /** The state of the API call that the current thread serves. */
  public static CallShards current() {
    return CallContext.current().shards();
  }

  public Policy policy() {
    return policy;
  }

  /** Names the budget whose thinned ranges the response reports. It includes those of shards. */
  public void readsWith(SearchBudget budget) {
    thinned = budget::thinned;
  }

  List<ThinnedRange> thinned() {
    return thinned.get();
  }

  /** Marks the response as incomplete. */
  public synchronized void warn(Warning warning) {
    warnings.add(warning);
  }

  /** Adds a new warning of the kind {@link WarningKind#OTHER}. */
  public void warn(String text) {
    warn(Warning.other(text));
  }

  /** The reasons why the response is incomplete, one sentence each. */
  public synchronized List<Warning> warnings() {
    if (missing.isEmpty() && warnings.isEmpty()) {
      return List.of();
    }
    return Stream.concat(
            missing.entrySet().stream().map(shard -> warning(shard.getKey(), shard.getValue())),
            warnings.stream())
        .toList();
  }

  /**
   * Records that a shard's data is missing from the response.
   *
   * @throws StatusRuntimeException UNAVAILABLE if the call needs all shards
   */
  public synchronized void missing(int shard, String reason) {
    if (policy.needsAll) {
      throw unavailable(shard, reason);
    }
    missing.putIfAbsent(shard, reason);
  }

  public synchronized boolean isMissing(int shard) {
    return missing.containsKey(shard);
  }

  synchronized boolean hasMissing() {
    return !missing.isEmpty();
  }

  /** The warning about a missing shard. */
  public static Warning warning(int shard, String reason) {
    return WarningKind.SHARD_UNAVAILABLE.warning(
        "shard " + shard + " is unavailable, so its data is missing (" + reason + ")");
  }

  /** The failure of a call that requires an unavailable shard. */
  public static StatusRuntimeException unavailable(int shard, String reason) {
    return Status.UNAVAILABLE
        .withDescription("shard " + shard + " is unavailable (" + reason + "); retry later")
        .asRuntimeException();
  }

  /** Keeps the latest horizon of each shard and signal. */
  public synchronized void add(Horizon horizon) {
    Predicate<Horizon> isSame = it -> it.shard == horizon.shard && it.signal.equals(horizon.signal);
    horizons.removeIf(isSame.and(it -> it.unixNanos < horizon.unixNanos));
    if (horizons.stream().noneMatch(isSame)) {
      horizons.add(horizon);
    }
  }

  /**
   * Names the earliest event time of a query whose windows or offsets reach before its range.
   *
   * @param unixNanos called only if a size limit has dropped data
   */
  public void readsFrom(LongSupplier unixNanos) {
    readStart = Optional.of(unixNanos);
  }

  Optional<Long> readStartUnixNanos() {
    return readStart.map(LongSupplier::getAsLong);
  }

  public synchronized List<Horizon> horizons() {
    return List.copyOf(horizons);
  }

  /** For each shard, the end of its log that a replica must have applied before it responds. */
  public synchronized LogEnds required() {
    return required;
  }

  public synchronized void require(LogEnds ends) {
    for (LogPosition end : ends.positions()) {
      required = required.reaching(end);
    }
  }

  /** The name of the replica to query; empty for any. */
  public synchronized String replica(int shard) {
    return replicas.getOrDefault(shard, preferred.getOrDefault(shard, ""));
  }

  /** Suggests a replica, for a shard that the call has not queried yet. */
  public synchronized void prefer(int shard, String replica) {
    preferred.put(shard, replica);
  }

  /** Records the replica that responded. Later requests go to it as well. */
  public synchronized void used(int shard, String replica) {
    String earlier = replicas.put(shard, replica);
    hasMixedReplicas |= earlier != null && !earlier.equals(replica);
  }

  /** Whether all shards responded without warnings, each from one known replica. */
  public synchronized boolean isCacheable() {
    return missing.isEmpty() && warnings.isEmpty() && !hasMixedReplicas;
  }

  public synchronized Report report() {
    return new Report(
        List.copyOf(warnings), Map.copyOf(missing), required, !replicas.isEmpty(), horizons());
  }

  /** Adds the report of a remote part. */
  public synchronized void include(Report report) {
    warnings.addAll(report.warnings);
    report.missing.forEach(missing::putIfAbsent);
    report.horizons.forEach(this::add);
    require(report.required);
    hasMixedReplicas |= report.hasCopies;
  }
}

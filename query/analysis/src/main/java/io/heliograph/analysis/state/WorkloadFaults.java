package io.heliograph.analysis.state;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.heliograph.analysis.host.ServiceWorkloads;
import io.heliograph.analysis.host.ServiceWorkloads.Fault;
import io.heliograph.base.file.CapacityExceededException;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.warning.Warning;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Keeps the lasting faults of each tenant's Kubernetes workloads. A fault takes five minutes to
 * count, so queries reuse the result of the background check, which runs each minute. Thread-safe.
 */
final class WorkloadFaults {
  private static final Duration AGE_MAX = Duration.ofSeconds(75);
  private static final int FAULTS_MAX = 10_000;

  /** The faults of all services at one time. */
  record Found(long time, List<Fault> faults, List<Warning> warnings) {}

  private record Key(String tenant, long minute) {}

  private final Cache<Key, Found> recent =
      CacheBuilder.newBuilder()
          .concurrencyLevel(1)
          .expireAfterWrite(AGE_MAX)
          .softValues()
          .maximumWeight(FAULTS_MAX)
          .weigher((Key _, Found found) -> 1 + found.faults.size())
          .build();

  /** Reads the faults, unless the last result stays usable until the next update. */
  void refresh(Shards shards, Call call, long time) {
    if (kept(call, time, AGE_MAX.toNanos() - WorkSteps.MINUTE / WorkStates.UPDATES_PER_MINUTE)
        .isEmpty()) {
      var _ = read(shards, call, time);
    }
  }

  /** A strong read, or one that bypasses caches, reads the metrics again. */
  Found get(Shards shards, Call call, long time) {
    return kept(call, time, AGE_MAX.toNanos())
        .filter(_ -> call.mayUseCache() && !call.shards().policy().isStrong())
        .orElseGet(() -> read(shards, call, time));
  }

  private Optional<Found> kept(Call call, long time, long ageNanosMax) {
    long minute = time / WorkSteps.MINUTE;
    return Stream.of(minute, minute - 1, minute + 1)
        .flatMap(one -> Stream.ofNullable(recent.getIfPresent(new Key(call.tenant(), one))))
        .filter(found -> Math.abs(time - found.time) <= ageNanosMax)
        .findFirst();
  }

  /**
   * Reads without the caller's scope, since the metrics of a team's workloads rarely name its
   * services. {@link WorkloadStates} then selects the faults of visible services.
   */
  Found read(Shards shards, Call call, long time) {
    Call unscoped =
        new Call(TenantScope.all(call.tenant()), call.budget(), call.mayUseCache(), call.shards());
    Set<Warning> warnings = new LinkedHashSet<>();
    long reservedBytes = call.budget().reservedBytes();
    try {
      Found found =
          new Found(
              time,
              new ServiceWorkloads(shards, unscoped, warnings).faults(time),
              List.copyOf(warnings));
      if (call.shards().isCacheable() && call.budget().exceeded().isEmpty()) {
        recent.put(new Key(call.tenant(), time / WorkSteps.MINUTE), found);
      }
      return found;
    } catch (SearchBudgetExceededException | CapacityExceededException e) {
      // The states of requests must not fail with those of pods.
      return new Found(time, List.of(), List.of(Warning.of(e)));
    } finally {
      call.budget().releaseAbove(reservedBytes);
    }
  }
}

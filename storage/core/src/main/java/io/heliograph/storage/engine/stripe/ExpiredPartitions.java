package io.heliograph.storage.engine.stripe;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Maps;
import com.google.common.math.LongMath;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.storage.Retention;
import io.heliograph.storage.RetentionGuard;
import io.heliograph.storage.lifetime.DropReason;
import io.heliograph.storage.lifetime.Lifetime;
import io.heliograph.storage.lifetime.LoweredLimits;
import io.heliograph.storage.lifetime.SizeLimits;
import io.heliograph.storage.lifetime.StoredUnit;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.partition.SealedPartition;
import io.heliograph.storage.partition.format.PartitionFrames;
import io.heliograph.storage.partition.format.PartitionState;
import io.heliograph.storage.thinning.ThinningStatus;
import io.heliograph.storage.view.StripeView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drops the partitions whose {@link Lifetime} has ended. Confined to the consumer thread, while the
 * lanes are idle.
 */
public final class ExpiredPartitions {

  private static final Logger LOG = LoggerFactory.getLogger(ExpiredPartitions.class);

  /** A limit can wait for long, and all partitions must not be sorted after each batch. */
  private static final long WAITING_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

  /** A sealed partition, or with null all other partitions of the stripe. */
  private record Candidate(Stripe<?> stripe, @Nullable SealedPartition partition) {

    SealedPartition sealed() {
      return requireNonNull(partition);
    }

    PartitionFrames frames() {
      return sealed().manifest().state().frames();
    }

    /** Lanes drop a period together, so that none is left with only some of its rows. */
    boolean isDroppedWith(Candidate other) {
      return stripe.lane().index() != other.stripe.lane().index()
          && stripe.lane().count() == other.stripe.lane().count()
          && stripe.tenant().equals(other.stripe.tenant())
          && LongMath.mean(frames().minUnixNanos(), frames().maxUnixNanos())
              <= other.frames().maxUnixNanos();
    }
  }

  private final PageStoreEnvironment environment;
  private final Function<SealedPartition, ThinningStatus.Partition> statuses;
  private final SizeLimits<Candidate> sizeLimits;
  private final Map<String, Long> cutoffs = new HashMap<>();
  private final long startUnixNanos;
  private long lastRunNanos;
  private @Nullable LoweredLimits lowered;

  public ExpiredPartitions(
      PageStoreEnvironment environment,
      Function<SealedPartition, ThinningStatus.Partition> statuses) {
    this.environment = environment;
    this.statuses = statuses;
    this.startUnixNanos = UnixNanos.of(environment.clock().instant());
    this.sizeLimits = new SizeLimits<>(environment.guard(), Candidate::isDroppedWith);
  }

  /** Records that a tenant's partitions up to a receive time exceed its limit for all shards. */
  public void cutOff(String tenant, long unixNanos) {
    cutoffs.merge(tenant, unixNanos, Math::max);
  }

  /**
   * Drops the partitions that have expired at a time, and then those that exceed a size limit.
   *
   * @param includesUnsealed whether partitions that are not sealed may be changed
   * @return whether anything was dropped
   */
  public boolean drop(
      Collection<? extends Stripe<?>> stripes,
      Lifetime configured,
      long nowUnixNanos,
      boolean includesUnsealed) {
    if (lowered == null) {
      String signal = configured.signal();
      lowered =
          new LoweredLimits(
              environment.guard(), signal, signal, configured.configured(), allPartitions(stripes));
    }
    lowered.reconsider(
        () -> allPartitions(stripes).stream().filter(this::isFromBeforeStart).toList());
    Lifetime lifetime = configured.with(lowered.enforced());
    cutoffs.keySet().removeIf(lowered::delaysSizeOf);
    long nanos = environment.nanoTime().getAsLong();
    if (sizeLimits.isWaiting() && nanos - lastRunNanos < WAITING_INTERVAL_NANOS) {
      return false;
    }
    lastRunNanos = nanos;
    environment
        .inventory()
        .dropExpired(
            lost -> lifetime.isExpired(lost.tenant(), lost.agedFromUnixNanos(), nowUnixNanos));
    List<Candidate> old =
        stripes.stream().flatMap(stripe -> expired(stripe, lifetime, nowUnixNanos)).toList();
    dropSealed(Maps.toMap(old, _ -> DropReason.AGE));
    boolean isChanged = !old.isEmpty();
    for (Stripe<?> stripe : stripes) {
      isChanged |= includesUnsealed && UnsealedPartitions.dropOld(stripe, lifetime, nowUnixNanos);
    }
    Retention limits = lifetime.configured();
    boolean fits =
        cutoffs.isEmpty()
            && !sizeLimits.isWaiting()
            && !environment.guard().volume().isExceededBy(lifetime.signal())
            && fits(stripes, limits);
    Map<Candidate, DropReason> excess =
        sizeLimits.select(lifetime, fits ? List.of() : units(stripes), cutoffs);
    cutoffs.clear();
    dropSealed(excess);
    isChanged |=
        includesUnsealed
            && UnsealedPartitions.enforce(stripes, lifetime, sizeLimits, environment.guard());
    if (isChanged) {
      environment.guard().drops().save();
    }
    return isChanged || !excess.isEmpty();
  }

  private static Stream<Candidate> expired(Stripe<?> stripe, Lifetime lifetime, long nowUnixNanos) {
    StripeHistory history = stripe.history();
    if (!lifetime.isExpired(stripe.tenant(), history.oldestUnixNanos(), nowUnixNanos)) {
      return Stream.empty();
    }
    return history.partitions().stream()
        .map(partition -> new Candidate(stripe, partition))
        .filter(each ->
            lifetime.isExpired(stripe.tenant(), each.frames().maxUnixNanos(), nowUnixNanos));
  }

  /** Called after each batch, so it uses only per-stripe totals. */
  private static boolean fits(Collection<? extends Stripe<?>> stripes, Retention limits) {
    Map<String, Long> bytesByTenant = new HashMap<>();
    long totalBytes = 0;
    for (Stripe<?> stripe : stripes) {
      long sizeBytes = stripe.history().sizeBytes() + stripe.unsealedBytes();
      totalBytes += sizeBytes;
      if (bytesByTenant.merge(stripe.tenant(), sizeBytes, Long::sum)
          > limits.sizeBytesOf(stripe.tenant())) {
        return false;
      }
    }
    return totalBytes <= limits.sizeBytesOfAll();
  }

  private boolean isFromBeforeStart(StoredUnit<PartitionReader> unit) {
    return unit.id().state().frames().minUnixNanos() < startUnixNanos;
  }

  /** Includes those that are being sealed: a lowered limit ends the open partitions early. */
  private static List<StoredUnit<PartitionReader>> allPartitions(
      Collection<? extends Stripe<?>> stripes) {
    List<StoredUnit<PartitionReader>> units = new ArrayList<>();
    for (Stripe<?> stripe : stripes) {
      StripeView view = requireNonNull(stripe.view());
      try {
        view.forEachPartition(partition -> {
          long newest = stripe.lastReceivedUnixNanos(partition);
          StoredUnit.State state =
              stripe.isLive(partition) ? StoredUnit.State.OPEN : StoredUnit.State.SEALED;
          units.add(
              new StoredUnit<>(
                  partition, stripe.tenant(), 0, newest, partition.sizeBytes(), 0, state));
        });
      } finally {
        view.release();
      }
    }
    return units;
  }

  private List<StoredUnit<Candidate>> units(Collection<? extends Stripe<?>> stripes) {
    List<StoredUnit<Candidate>> units = new ArrayList<>();
    for (Stripe<?> stripe : stripes) {
      stripe.history().partitions().forEach(partition -> units.add(unit(stripe, partition)));
      if (stripe.unsealedBytes() > 0) {
        units.add(
            new StoredUnit<>(
                new Candidate(stripe, null),
                stripe.tenant(),
                0,
                Long.MAX_VALUE,
                stripe.unsealedBytes(),
                0,
                StoredUnit.State.OPEN));
      }
    }
    return units;
  }

  private StoredUnit<Candidate> unit(Stripe<?> stripe, SealedPartition partition) {
    ThinningStatus.Partition status = statuses.apply(partition);
    StoredUnit.State withRows =
        status.isPending() ? StoredUnit.State.THINNING : StoredUnit.State.SEALED;
    return new StoredUnit<>(
        new Candidate(stripe, partition),
        stripe.tenant(),
        status.endOffset(),
        status.lastReceivedUnixNanos(),
        status.sizeBytes(),
        status.ageNanos(),
        status.rows() == 0 ? StoredUnit.State.EMPTY : withRows,
        partition.reader().isEvicted());
  }

  /** The inventory is written once for all: a lowered limit can drop thousands. */
  private void dropSealed(Map<Candidate, DropReason> dropped) {
    if (dropped.isEmpty()) {
      return;
    }
    dropped.forEach((candidate, reason) -> {
      if (reason != DropReason.AGE) {
        PartitionState state = candidate.sealed().manifest().state();
        candidate.stripe.droppingForSize(
            reason, horizon(state.maxTimeUnixNanos(), state.frames().maxUnixNanos()));
      }
    });
    environment.guard().drops().save();
    environment
        .inventory()
        .forget(dropped.keySet().stream().map(each -> each.sealed().reader().directory()).toList());
    dropped.forEach(
        (candidate, reason) -> dropSealed(candidate.stripe, candidate.sealed(), reason));
  }

  private static void dropSealed(Stripe<?> stripe, SealedPartition partition, DropReason reason) {
    PartitionReader reader = partition.reader();
    stripe.drop(partition);
    report(reason, stripe, reader, reader.state().rows(), partition.manifest().sizeBytes());
  }

  /**
   * The event time up to which dropped rows are missing. One row with a wrong time in the future
   * must not mark the present. If thinning has left no row, the receive time stands in.
   */
  static long horizon(long lastUnixNanos, long receivedUnixNanos) {
    return lastUnixNanos > 0
        ? RetentionGuard.limit(lastUnixNanos, receivedUnixNanos)
        : receivedUnixNanos;
  }

  /** Reports that rows of a partition were dropped. */
  static void report(
      DropReason reason, Stripe<?> stripe, PartitionReader partition, long rows, long bytes) {
    PartitionFrames frames = partition.state().frames();
    LOG.atInfo()
        .addKeyValue("store", stripe.signal())
        .addKeyValue("tenant", stripe.tenant())
        .addKeyValue("limit", reason.setting())
        .addKeyValue("partition", partition.id().directoryName())
        .addKeyValue("received_from", Instant.EPOCH.plusNanos(frames.minUnixNanos()))
        .addKeyValue("received_to", Instant.EPOCH.plusNanos(frames.maxUnixNanos()))
        .addKeyValue("rows", rows)
        .addKeyValue("bytes", bytes)
        .log("retention dropped data");
  }
}

package io.heliograph.query.series;

import io.heliograph.base.shard.Period;
import io.heliograph.base.shard.Periods;
import io.heliograph.base.shard.ShardKeys;
import io.heliograph.metricstore.read.SeriesOwnership;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.wire.AttributesView;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Assigns each series to one shard for the duration of a query. Immutable.
 *
 * <p>A series usually belongs to the shard that stores it. If the shard map changed within the
 * query's range, a target belongs to its newest home, which copies the points from the former ones.
 * All series of a target have one owner, because their labels depend on each other.
 *
 * @param points the periods of data points, as the front server knows them
 * @param gathered the series that belong to shard 0, the front server itself
 */
public record SeriesOwners(Periods points, Gathered gathered) {

  /** Each shard reads what it stores. For results that are unions, in which duplicates vanish. */
  public static final SeriesOwners STORING =
      new SeriesOwners(Periods.of(List.of(0)), Gathered.NOTHING);

  /** The series that the front server gathers from all shards. */
  public enum Gathered {
    NOTHING,
    /** The span metrics, of which each shard has a share. */
    SHARES,
    EVERYTHING
  }

  /** The owners in a query that reads only this range. */
  public SeriesOwners in(TimeRange range) {
    return points.isSingle()
        ? this
        : new SeriesOwners(points.between(range.startUnixNanos(), range.lastUnixNanos()), gathered);
  }

  /**
   * Leaves each shard's part of the span metrics on that shard. For a query that reads no span
   * metrics, or that merges the shards' parts itself.
   */
  public SeriesOwners withUnmergedSpanMetrics() {
    return gathered == Gathered.SHARES ? new SeriesOwners(points, Gathered.NOTHING) : this;
  }

  /**
   * Returns the owners for a query that needs shares added, but can read each period of a target
   * separately.
   */
  public SeriesOwners withoutMoves() {
    return new SeriesOwners(STORING.points, gathered);
  }

  /** Selects the series in the store of {@code holder} that belong to {@code owner}. */
  SeriesOwnership ofStore(int holder, int owner, String tenant) {
    boolean mayCopy = (gathered != Gathered.NOTHING && holder != 0) || hasMoves();
    return holder == owner && !mayCopy
        ? SeriesOwnership.ALL
        : (resource, isShare) -> owner(holder, tenant, resource, isShare) == owner;
  }

  private boolean hasMoves() {
    return !points.isSingle() && gathered != Gathered.EVERYTHING;
  }

  private int owner(int holder, String tenant, AttributesView resource, boolean isShare) {
    if (gathered == Gathered.EVERYTHING || (isShare && gathered == Gathered.SHARES)) {
      return 0;
    }
    if (isShare || !hasMoves()) {
      return holder;
    }
    List<Integer> homes = points.homes(ShardKeys.ofTarget(tenant, resource));
    // Rule results are in shard 0 whatever their target, and the target's home shard would not
    // request them.
    return homes.contains(holder) ? homes.getFirst() : holder;
  }

  /** The shards that may store points of {@code owner}'s series in a range, ascending. */
  List<Integer> sources(int owner, TimeRange range, Supplier<List<Integer>> allShards) {
    Set<Integer> sources = new TreeSet<>();
    if (owner == 0 && gathered != Gathered.NOTHING) {
      sources.addAll(allShards.get());
    } else if (hasMoves() && newest().shards().contains(owner)) {
      in(range).points.all().stream()
          .filter(period -> !hasAllKeysOf(owner, period))
          .forEach(period -> sources.addAll(period.shards()));
    }
    sources.remove(owner);
    return List.copyOf(sources);
  }

  /** Appending shards moves keys only to the new ones, so an older shard has gained none. */
  private boolean hasAllKeysOf(int shard, Period earlier) {
    return newest().shards().lastIndexOf(shard) < earlier.shards().size()
        && Collections.indexOfSubList(newest().shards(), earlier.shards()) == 0;
  }

  /** The period whose homes are the owners. */
  Period newest() {
    return points.all().getLast();
  }
}

package io.heliograph.server.shard;

import static com.google.common.base.Preconditions.checkArgument;

import io.heliograph.base.shard.Period;
import io.heliograph.base.shard.Periods;
import io.heliograph.base.shard.Shard;
import io.heliograph.base.shard.ShardMap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The shards to add to a map, and those that should receive no new data.
 *
 * <p>A read must join the data of a key whose home has changed, so a change should move few keys. A
 * key's home is an index in the list of shards, and the hash moves few keys only if the list
 * changes at its end. So new shards are appended, and the last shard takes the position of a
 * removed one.
 *
 * <p>Example: removing shard 1 from [0, 1, 2, 3] starts a period with [0, 3, 2]. The shards 0 and 2
 * keep all their keys. Shard 3 gets those of shard 1, and its own are divided among the three.
 * Shard 1 stays in the map, and is queried until its periods expire. If its data is {@linkplain
 * #discardFrom discarded} instead, shard 3 replaces it in the earlier period too, which becomes [0,
 * 3, 2, 3].
 *
 * <p>Immutable.
 *
 * @param added new shards, and known ones with their current topics and addresses
 */
record ShardMapChange(List<Shard> added, Set<Integer> removed) {

  /**
   * The start of each signal's new period, in nanoseconds since the epoch. {@link #ALL_TIME}
   * replaces the signal's periods.
   */
  record Starts(long spans, long logs, long points) {
    static final long ALL_TIME = Long.MIN_VALUE;
  }

  /**
   * The changed map, with the same version. It equals {@code map} if nothing changes.
   *
   * @throws IllegalArgumentException if a removed shard is unknown, none would remain, or two
   *     shards would share a topic
   */
  ShardMap applyTo(ShardMap map, Starts starts) {
    for (int number : removed) {
      checkArgument(
          map.shard(number).isPresent(),
          "unknown shard: %s (expected: one of %s)",
          number,
          map.numbers());
    }
    Map<Integer, Shard> shards = new TreeMap<>();
    Stream.concat(map.shards().stream(), added.stream())
        .forEach(shard -> shards.put(shard.number(), shard));
    return new ShardMap(
        map.version(),
        List.copyOf(shards.values()),
        applyTo(map.spans(), starts.spans()),
        applyTo(map.logs(), starts.logs()),
        applyTo(map.points(), starts.points()));
  }

  /** The receiving shard of a changed map that takes the keys of discarded shards. */
  static Shard successor(ShardMap changed) {
    return changed.shard(Collections.max(changed.spans().all().getLast().shards())).orElseThrow();
  }

  /** A changed map without the removed shards, even in its past. */
  ShardMap discardFrom(ShardMap changed) {
    checkArgument(
        !removed.isEmpty() && !removed.contains(0),
        "cannot discard the data of shards %s (expected: shards to remove, other than 0)",
        removed);
    int successor = successor(changed).number();
    return new ShardMap(
        changed.version(),
        changed.shards().stream().filter(shard -> !removed.contains(shard.number())).toList(),
        changed.spans().replacing(removed, successor),
        changed.logs().replacing(removed, successor),
        changed.points().replacing(removed, successor));
  }

  private Periods applyTo(Periods periods, long startUnixNanos) {
    List<Integer> shards = receiving(periods.all().getLast());
    return startUnixNanos == Starts.ALL_TIME
        ? Periods.of(shards)
        : periods.then(startUnixNanos, shards);
  }

  /** The list of shards for the period that follows {@code last}. */
  private List<Integer> receiving(Period last) {
    List<Integer> shards = new ArrayList<>(last.shards());
    added.stream()
        .map(Shard::number)
        .filter(number -> !last.shards().contains(number))
        .forEach(shards::add);
    for (int index = shards.size() - 1; index >= 0; index--) {
      if (removed.contains(shards.get(index))) {
        Collections.swap(shards, index, shards.size() - 1);
        shards.removeLast();
      }
    }
    checkArgument(!shards.isEmpty(), "no shard would receive data (expected: at least one)");
    return shards;
  }
}

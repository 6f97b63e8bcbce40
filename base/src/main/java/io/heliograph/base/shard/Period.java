package io.heliograph.base.shard;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.hash.Hashing;
import java.util.List;

/**
 * The shards that receive a signal from a given time until the next period starts. Immutable.
 *
 * @param startUnixNanos inclusive; {@link Long#MIN_VALUE} for the first period
 * @param shards shard numbers, whose order determines the home of each key. A shard is repeated if
 *     it has the position of a discarded one
 */
public record Period(long startUnixNanos, List<Integer> shards) {

  public Period {
    shards = List.copyOf(shards);
    checkArgument(
        !shards.isEmpty(), "invalid shards of a period: %s (expected: at least one)", shards);
  }

  /** The number of the shard that receives a {@linkplain ShardKeys key}. */
  public int home(long key) {
    return shards.get(indexOf(key));
  }

  /**
   * The index in {@link #shards} of a key's home: its jump consistent hash (Lamping and Veach,
   * 2014). Appending a shard to N others moves one key in N + 1. This mapping must never change.
   */
  public int indexOf(long key) {
    return Hashing.consistentHash(key, shards.size());
  }
}

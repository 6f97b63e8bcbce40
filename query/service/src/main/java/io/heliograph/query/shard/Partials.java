package io.heliograph.query.shard;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The partial results of one call on several shards.
 *
 * @param list by ascending shard number
 * @param missing the shards that were queried and did not respond; the call has a warning for each
 */
public record Partials<R>(List<Partial<R>> list, List<Integer> missing) {

  /** The partial results, by ascending shard number. */
  public List<R> values() {
    return list.stream().map(Partial::value).toList();
  }

  public Optional<R> of(int shard) {
    return list.stream().filter(one -> one.shard() == shard).findFirst().map(Partial::value);
  }

  /** Merges the partial results. A single one is returned as it is. */
  public R merge(Function<List<R>, R> merge) {
    return list.size() == 1 ? list.getFirst().value() : merge.apply(values());
  }
}

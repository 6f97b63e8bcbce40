package io.heliograph.tracestore.rollup;

import io.heliograph.tracestore.red.RedKey;
import java.util.List;

/**
 * What the slices of a service rollup share. Immutable.
 *
 * @param generation the generation of the {@link RollupManifest} in which the rollup last changed;
 *     0 if it has none, so that its calls count as stale
 * @param keys the keys, indexed by the numbers that cells use
 * @param hasNamespaces false if the keys count namesakes together. A frozen rollup cannot be
 *     rebuilt, so it keeps such keys
 */
record ServiceHeader(long generation, List<RedKey> keys, boolean hasNamespaces) {

  /** The header after a change of the rollup. */
  ServiceHeader with(long newGeneration, List<RedKey> newKeys) {
    return new ServiceHeader(newGeneration, newKeys, hasNamespaces);
  }

  ServiceHeader {
    keys = List.copyOf(keys);
  }
}

package io.heliograph.tracestore.rollup;

import io.heliograph.tracestore.red.RedKey;
import java.util.List;

/**
 * What the slices of a service rollup share. Immutable.
 *
 * @param generation the generation of the {@link RollupManifest} in which the rollup last changed;
 *     0 if an earlier release found its calls, so that it must be rebuilt
 * @param keys the keys, indexed by the numbers that cells use
 * @param hasNamespaces false if an earlier release counted namesakes together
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

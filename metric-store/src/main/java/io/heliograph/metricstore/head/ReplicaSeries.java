package io.heliograph.metricstore.head;

import io.heliograph.base.encoding.ByteHash;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.storage.table.LongMap;
import io.heliograph.wire.metric.PrometheusReplica;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Finds the <em>copies</em> among a generation's series, so that limits count a Prometheus pair
 * once. A copy differs from an earlier series only in the replica label. For example, {@code
 * up{__replica__="b"}} is a copy of {@code up{__replica__="a"}}, and both are copies of {@code up}.
 *
 * <p>Requires the generation's write lock.
 */
final class ReplicaSeries {
  private static final int ATTRIBUTES = PartKind.ATTRIBUTES.index();

  /** Keeps a client from crafting series that share a slot. */
  private static final long SEED = ThreadLocalRandom.current().nextLong();

  private final SeriesTable table;
  private final PartDictionary attributes;
  private final MetricVariants metrics;

  /** Hashes of the series that have a replica label, without that label. */
  private final LongMap known = new LongMap(0);

  private boolean hasGainedLabel;

  ReplicaSeries(SeriesTable table, PartDictionary attributes, MetricVariants metrics) {
    this.table = table;
    this.attributes = attributes;
    this.metrics = metrics;
  }

  /** Records a series that is not yet in the table, and returns whether it is a copy. */
  boolean add(int[] parts) {
    int group = metrics.group(parts[PartKind.METRIC.index()]);
    return isCopy(parts, group, attributes.part(parts[ATTRIBUTES]), true);
  }

  /**
   * Whether a new series would be a copy.
   *
   * @param parts its ordinals; -1 for a new part
   * @param group its metric's group of variants; -1 for a new one
   * @param newLabels its attributes, if they are a new part
   */
  boolean isCopy(int[] parts, int group, byte[] newLabels) {
    byte[] labels = parts[ATTRIBUTES] < 0 ? newLabels : attributes.part(parts[ATTRIBUTES]);
    return group >= 0 && isCopy(parts, group, labels, false);
  }

  private boolean isCopy(int[] parts, int group, byte[] labels, boolean isAdded) {
    byte[] others = metrics.isOfPrometheus(group) ? PrometheusReplica.without(labels) : labels;
    if (others.length == labels.length) {
      return false;
    }
    long key = ByteHash.hash(others, 0, others.length, SEED + group);
    key = ByteHash.hash(parts[PartKind.RESOURCE.index()], key);
    key = ByteHash.hash(parts[PartKind.SCOPE.index()], key);
    if ((isAdded ? known.putIfAbsent(key, 0) : known.get(key)) != LongMap.ABSENT) {
      return true;
    }
    int[] withoutLabel = parts.clone();
    withoutLabel[ATTRIBUTES] = attributes.find(others);
    boolean isFound = withoutLabel[ATTRIBUTES] >= 0 && table.find(withoutLabel, group) >= 0;
    hasGainedLabel |= isFound && isAdded;
    return isFound;
  }

  /** Whether a copy's first series has no replica label. */
  boolean hasGainedLabel() {
    return hasGainedLabel;
  }

  long sizeBytes() {
    return known.sizeBytes();
  }
}

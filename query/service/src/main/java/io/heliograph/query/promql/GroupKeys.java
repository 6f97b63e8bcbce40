package io.heliograph.query.promql;

import io.heliograph.base.encoding.ByteHash;
import io.heliograph.promql.series.JoinKeys;
import io.heliograph.promql.series.Labels;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.table.LongMap;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The {@linkplain JoinKeys join keys} of a selection's series, as hashes. A collision only causes a
 * needless read. Immutable.
 *
 * <p>Keys come from the final labels, after all series have been grouped. Adding matchers to the
 * selector would change results: a pod's series would no longer end where its successor's begins,
 * and could lose their {@link DistinguishingLabels}.
 */
final class GroupKeys {

  private static final int SERIES_BYTES = 9;
  private static final int WORKING_SERIES_BYTES = 48;

  private final List<String> names;
  private final LabeledSeries series;
  private final GroupOrder order;

  /** In the order of {@link GroupOrder#all}. */
  private final long[] hashes;

  /** The series whose key another one has too. */
  private final BitSet duplicates = new BitSet();

  GroupKeys(List<String> names, LabeledSeries series, GroupOrder order, SearchBudget memory) {
    memory.reserve((long) (SERIES_BYTES + WORKING_SERIES_BYTES) * series.size());
    this.names = names;
    this.series = series;
    this.order = order;
    hashes = new long[series.size()];
    LongMap firstOfHash = new LongMap(hashes.length);
    for (int i = 0; i < hashes.length; i++) {
      hashes[i] = hash(series.labels()[order.all()[i]]);
      int first = firstOfHash.putIfAbsent(hashes[i], i);
      if (first != LongMap.ABSENT) {
        duplicates.set(first);
        duplicates.set(i);
      }
    }
    memory.release((long) WORKING_SERIES_BYTES * series.size());
  }

  private long hash(Labels labels) {
    long hash = 0;
    for (String name : names) {
      hash = ByteHash.hash(labels.get(name).hashCode(), hash);
    }
    return hash;
  }

  List<String> names() {
    return names;
  }

  /** The numbers of the groups that a join needs, in ascending order. */
  int[] needed(JoinKeys keys) {
    if (!series.metrics().stream().allMatch(metric -> canOmit(metric, keys))) {
      return IntStream.range(0, order.size()).toArray();
    }
    LongMap wanted = new LongMap(keys.wanted().size());
    keys.wanted().forEach(key -> wanted.putIfAbsent(hash(key), 0));
    IntStream.Builder needed = IntStream.builder();
    for (int group = 0, i = 0; group < order.size(); group++) {
      boolean isNeeded = false;
      for (int end = i + order.memberCount(group); i < end; i++) {
        isNeeded |=
            wanted.get(hashes[i]) != LongMap.ABSENT
                || (keys.keepsDuplicates() && duplicates.get(i));
      }
      if (isNeeded) {
        needed.add(group);
      }
    }
    return needed.build().toArray();
  }

  /**
   * A histogram or summary becomes several series when it is read. They share a key unless it has
   * {@code le} or {@code quantile}, and the one without a suffix can be a native histogram.
   */
  static boolean canOmit(MetricMatch metric, JoinKeys keys) {
    return metric.isOfNumbers()
        || (!keys.keepsDuplicates()
            && !metric.suffixes().contains("")
            && Collections.disjoint(keys.names(), StoreSelector.PART_LABELS));
  }
}

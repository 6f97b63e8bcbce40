package io.heliograph.promql.series;

import com.google.common.collect.Sets;
import java.util.Set;

/**
 * The labels of a selector's series that can affect the result. A source may omit all others, so
 * different series may then have equal labels. The metric name is always kept.
 *
 * @param isWithout whether {@code names} lists the labels that are not needed
 * @param isUnordered whether the order of the series has no effect, as in {@code count}
 */
public record KeptLabels(Set<String> names, boolean isWithout, boolean isUnordered) {

  public static final KeptLabels ALL = new KeptLabels(Set.of(), true, false);

  public KeptLabels {
    names = Set.copyOf(names);
  }

  public boolean contains(String name) {
    return names.contains(name) != isWithout || name.equals(Labels.METRIC_NAME);
  }

  /** The needs of two consumers of the same series. */
  public KeptLabels union(KeptLabels other) {
    boolean listsOmitted = isWithout || other.isWithout;
    return new KeptLabels(
        Sets.filter(
            Sets.union(names, other.names),
            name -> (contains(name) || other.contains(name)) != listsOmitted),
        listsOmitted,
        isUnordered && other.isUnordered);
  }
}

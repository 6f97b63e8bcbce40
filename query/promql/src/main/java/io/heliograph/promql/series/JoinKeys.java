package io.heliograph.promql.series;

import java.util.List;
import java.util.Set;

/**
 * The series of a selector that a join can use. A series' key consists of its values of some
 * labels. Immutable.
 *
 * <p>A source may omit a series with another key, but only if it has no native histograms, which
 * can cause annotations.
 *
 * @param names the labels of a key, sorted
 * @param wanted the keys that the other side of the join has
 * @param keepsDuplicates whether series that share a key must be supplied too. In {@code a{pod="x"}
 *     * on (pod) b}, two series {@code b{pod="y"}} at one step are an error, as in Prometheus
 * @param selected the {@linkplain SeriesSource#estimateSeries estimate} for the whole selector
 */
public record JoinKeys(
    List<String> names, Set<Labels> wanted, boolean keepsDuplicates, int selected) {

  public JoinKeys {
    names = names.stream().sorted().toList();
    wanted = Set.copyOf(wanted);
  }
}

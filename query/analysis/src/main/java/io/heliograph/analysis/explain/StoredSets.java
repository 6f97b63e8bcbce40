package io.heliograph.analysis.explain;

import io.heliograph.analysis.explain.compare.ItemPage;
import io.heliograph.analysis.explain.compare.PackedCounts;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The sizes of one or both sets, as a stored sample estimates them. Confined to the thread of the
 * call.
 */
final class StoredSets<P extends ItemPage> {

  /**
   * @param items the sum of the weights of a set's rows
   * @param weight the greatest of those weights
   */
  record Size(long items, long weight) {

    static final Size NONE = new Size(0, 1);

    Size plus(Size other) {
      return new Size(items + other.items, Math.max(weight, other.weight));
    }
  }

  final ItemSource<P> source;
  private final long sets;

  private Size selection = Size.NONE;
  private Size baseline = Size.NONE;

  /**
   * Reads the sample. This evaluates only the filters of the sets.
   *
   * @param sets the mask of the sets
   */
  StoredSets(ItemSource<P> source, long sets) {
    this.source = source;
    this.sets = sets;
    var _ = source.read(page -> Optional.of(sizes(page)), this::take);
  }

  private List<Size> sizes(P page) {
    long[] members = source.sets().weights(page, sets);
    Optional<long[]> weights = source.weights(page);
    return List.of(
        size(members, PackedCounts.SELECTION, weights),
        size(members, PackedCounts.BASELINE, weights));
  }

  private static Size size(long[] members, long set, Optional<long[]> weights) {
    LongSummaryStatistics found =
        IntStream.range(0, members.length)
            .filter(row -> (members[row] & set) != 0)
            .mapToLong(row -> weights.isPresent() ? weights.get()[row] : 1)
            .summaryStatistics();
    return new Size(found.getSum(), Math.max(1, found.getMax()));
  }

  private boolean take(Optional<List<Size>> page, double share) {
    selection = page.map(List::getFirst).orElse(Size.NONE).plus(selection);
    baseline = page.map(List::getLast).orElse(Size.NONE).plus(baseline);
    return true;
  }

  long items() {
    return selection.items + baseline.items;
  }

  /** The items that a sample with equal weights has of one set; 0 if this is not its sample. */
  long matches(long set) {
    Size size = set == PackedCounts.SELECTION ? selection : baseline;
    return size.items / size.weight;
  }

  /** Reads those of some sets that this sample has; empty if there are none. */
  Optional<ItemSampler.Pass<P>> pass(long wanted) {
    long own = sets & wanted;
    long weights =
        (PackedCounts.of(selection.weight, baseline.weight) & own) | (PackedCounts.of(1, 1) & ~own);
    return own == 0
        ? Optional.empty()
        : Optional.of(new ItemSampler.Pass<>(source, own, Long.MAX_VALUE, false, weights));
  }
}

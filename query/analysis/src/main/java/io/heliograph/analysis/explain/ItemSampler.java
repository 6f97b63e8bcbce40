package io.heliograph.analysis.explain;

import io.heliograph.analysis.explain.compare.ItemCount;
import io.heliograph.analysis.explain.compare.ItemPage;
import io.heliograph.analysis.explain.compare.PackedCounts;
import io.heliograph.base.encoding.ByteHash;
import io.heliograph.storage.estimate.Estimation;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.search.ParallelPageEvaluator;
import java.util.List;
import java.util.Optional;

/**
 * Reads the items of one or both sets from a source, and passes them to a counter.
 *
 * <p>Pages come in an order that is independent of their content. After a number of items, a set is
 * read only until its sample is large enough. The sample depends only on the data, not on thread
 * scheduling, so a second pass reads the same items. Confined to the thread of the call, except for
 * {@link #evaluate}.
 *
 * @param <P> a page of the store
 * @param <T> the counts of one page
 */
final class ItemSampler<P extends ItemPage, T>
    implements ParallelPageEvaluator.ResultConsumer<ItemSampler.Counted<P, T>> {

  /**
   * The items to read from a source.
   *
   * @param sets the mask of the sets
   * @param itemsMax the number of items that are read in full. A single set counts all items of its
   *     pages, because each of its own may cost a page
   * @param weights as {@link PackedCounts}, the items that each counted one represents. At least
   *     the weight of each row
   */
  record Pass<P extends ItemPage>(ItemSource<P> source, long sets, long itemsMax, long weights) {

    static <P extends ItemPage> Pass<P> ofPages(ItemSource<P> source, long sets, long itemsMax) {
      return new Pass<>(source, sets, itemsMax, PackedCounts.of(1, 1));
    }
  }

  /**
   * The counts of a page.
   *
   * @param wanted the mask of the sets whose items were counted
   * @param all the number of those items
   */
  record Counted<P, T>(P page, long wanted, long all, T counts) {}

  private final Pass<P> pass;
  private final List<ItemSets.Scan> scans;
  private final ItemCount<T> count;

  /** The mask of the sets that need more items. Written by the thread of the call. */
  private volatile long wanted;

  private long items;
  private long spent;
  private double selectionShare = 1;
  private double baselineShare = 1;

  ItemSampler(Pass<P> pass, ItemCount<T> count) {
    this.pass = pass;
    this.scans = pass.source.sets().scans();
    this.count = count;
    this.wanted = pass.sets;
  }

  /** Reads the sample. Returns false if the budget was exhausted first. */
  boolean read() {
    boolean isComplete = pass.source.read(page -> evaluate(page, wanted), this);
    if (isComplete) {
      recordShare(wanted, 1);
    }
    return isComplete;
  }

  /** Counts a page; empty if no item of the wanted sets is in it. Thread-safe. */
  private Optional<Counted<P, T>> evaluate(P page, long setMask) {
    long[] weights = pass.source.sets().weights(page, setMask);
    if (pass.source.sample().isPresent()) {
      equalize(page, weights);
    }
    long all = 0;
    for (long weight : weights) {
      all += weight;
    }
    if (all == 0) {
      return Optional.empty();
    }
    long total = all;
    T counts = page.withWeighted(weights, (items, own) -> count.count(items, own, total));
    return Optional.of(new Counted<>(page, setMask, all, counts));
  }

  /**
   * Drops the items that the stored sample favours, until those of a set are equally likely. If the
   * set's weight is 128, an item of weight 8 stays with the probability 1/16. Scaling the counts
   * instead would overstate their significance.
   */
  private void equalize(P page, long[] members) {
    Optional<long[]> weights = pass.source.weights(page);
    LongColumn times = page.times();
    for (int row = 0; row < members.length; row++) {
      if (members[row] != 0) {
        long weight = weights.isPresent() ? weights.get()[row] : 1;
        long hash = ByteHash.hash(ByteHash.hash(times.at(row), row), row) >>> Integer.SIZE;
        members[row] &=
            (hash % PackedCounts.selection(pass.weights) < weight ? PackedCounts.SELECTION : 0)
                | (hash % PackedCounts.baseline(pass.weights) < weight ? PackedCounts.BASELINE : 0);
      }
    }
  }

  @Override
  public boolean wantsMore(int scan) {
    return (scans.get(scan).sets() & wanted) != 0;
  }

  @Override
  public void take(int scan, Counted<P, T> page, double share) {
    if (page.wanted() == wanted) {
      add(page);
    } else {
      // The page was evaluated before one of the sets had enough items.
      evaluate(page.page(), wanted).ifPresent(this::add);
    }
    recordShare(scans.get(scan).sets() & wanted, share);
    wanted = incomplete();
  }

  private void add(Counted<P, T> page) {
    count.add(page.counts(), page.all());
    items += page.all();
    spent +=
        pass.sets == PackedCounts.BOTH
            ? PackedCounts.selection(page.all()) + PackedCounts.baseline(page.all())
            : page.page().rows().count();
  }

  private void recordShare(long setMask, double share) {
    if ((setMask & PackedCounts.SELECTION) != 0) {
      selectionShare = share;
    }
    if ((setMask & PackedCounts.BASELINE) != 0) {
      baselineShare = share;
    }
  }

  /** The mask of the sets that need more items. */
  private long incomplete() {
    if (spent <= pass.itemsMax) {
      return pass.sets;
    }
    return pass.sets
        & ((PackedCounts.selection(items) < Estimation.SUFFICIENT_MATCHES
                ? PackedCounts.SELECTION
                : 0)
            | (PackedCounts.baseline(items) < Estimation.SUFFICIENT_MATCHES
                ? PackedCounts.BASELINE
                : 0));
  }

  /** The items that were read. A set that the pass lacks has the share 1. */
  SampleSize size() {
    return new SampleSize(
        items,
        selectionShare / PackedCounts.selection(pass.weights),
        baselineShare / PackedCounts.baseline(pass.weights));
  }
}

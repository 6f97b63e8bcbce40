package io.heliograph.analysis.explain;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.heliograph.analysis.explain.ItemSampler.Pass;
import io.heliograph.analysis.explain.compare.ComparedValue;
import io.heliograph.analysis.explain.compare.CountedFields;
import io.heliograph.analysis.explain.compare.FieldCount;
import io.heliograph.analysis.explain.compare.FieldTotals;
import io.heliograph.analysis.explain.compare.ItemPage;
import io.heliograph.analysis.explain.compare.PackedCounts;
import io.heliograph.analysis.explain.compare.ValueRecount;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.ShardRound;
import io.heliograph.query.shard.ShardSession;
import io.heliograph.query.shard.codec.ShardCodecs;
import io.heliograph.storage.budget.Attempt;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import io.heliograph.storage.estimate.SampleTries;
import io.heliograph.storage.sample.Sample;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The part of an explanation that runs on a shard: snapshots of its items, which are counted once
 * and may be recounted. Confined to one thread at a time.
 *
 * <p>No single source suits both sets. Of 86 million spans, the stored sample has enough of a
 * baseline, from all minutes and without a download. Of a selection of 5,000 spans it has about 20.
 * So the stored sample first estimates the size of each set. A set is then counted there if that
 * gives a sufficient sample, and otherwise in the pages that the index lists for it. Sets with at
 * most a million items in total are read in full.
 */
final class ShardSample<P extends ItemPage> implements AutoCloseable {

  /**
   * @param isWhole whether the sample was read to its end
   */
  record Count(SampleSize size, CountedFields fields, boolean isWhole, List<String> warnings) {}

  record Wanted(List<ComparedValue> values) {}

  /**
   * @param counts the counts of the wanted values, in their order
   * @param isWhole whether the sample was read to its end
   * @param warnings the warnings of both passes
   */
  record Recount(List<Long> counts, boolean isWhole, List<String> warnings) {}

  private static final long ITEMS_MAX = 1_000_000;
  private static final long SAMPLE_ROWS = 1_000_000;

  /** With this many items of each set in the stored sample, pages get only {@link #QUICK}. */
  private static final long USABLE_SAMPLE = 100;

  private static final Attempt QUICK = new Attempt(Duration.ofSeconds(3), true);

  private static final ShardCodecs CODECS =
      ShardCodecs.DEFAULT.with(FieldTotals.class, FieldTotals::writeTo, FieldTotals::readFrom);

  static final ShardSession<RequestedSets, ShardSample<?>, Count> SPANS =
      ShardSession.of(
          "explain.spans", RequestedSets.class, Count.class, CODECS, ShardSample::ofSpans);

  static final ShardSession<RequestedSets, ShardSample<?>, Count> RECORDS =
      ShardSession.of(
          "explain.records", RequestedSets.class, Count.class, CODECS, ShardSample::ofRecords);

  static final ShardRound<ShardSample<?>, Wanted, Recount> RECOUNT =
      ShardRound.of(
          "explain.recount",
          Wanted.class,
          Recount.class,
          (sample, call, wanted) -> sample.recount(wanted));

  private final ItemSource.Opener<P> opener;

  /** Has a budget of its own, because the other shards must not inherit its attempts. */
  private final Call call;

  private final List<ItemSource<P>> opened = new ArrayList<>();
  private final List<Pass<P>> passes = new ArrayList<>();
  private final Set<String> warnings = new LinkedHashSet<>();

  ShardSample(ItemSource.Opener<P> opener, Call call) {
    this.opener = opener;
    this.call = new Call(call.scope(), call.budget().branch(), call.mayUseCache(), call.shards());
  }

  private static ShardSession.Opened<ShardSample<?>, Count> ofSpans(
      LocalShard shard, Call call, RequestedSets request) {
    return open((own, sets, rows) -> SpanItems.Source.open(shard, own, sets, rows), call, request);
  }

  private static ShardSession.Opened<ShardSample<?>, Count> ofRecords(
      LocalShard shard, Call call, RequestedSets request) {
    return open(
        (own, sets, rows) -> RecordItems.Source.open(shard, own, sets, rows), call, request);
  }

  /** Counts the sample, and closes the snapshots if counting fails. */
  private static <P extends ItemPage> ShardSession.Opened<ShardSample<?>, Count> open(
      ItemSource.Opener<P> opener, Call call, RequestedSets request) {
    ShardSample<P> sample = new ShardSample<>(opener, call);
    try {
      return new ShardSession.Opened<>(sample, sample.count(request, ITEMS_MAX, call.budget()));
    } catch (RuntimeException | Error e) {
      sample.close();
      throw e;
    }
  }

  /**
   * @param itemsMax the number of items that are read in full
   * @param memory holds the counts, which outlast an attempt
   */
  Count count(RequestedSets request, long itemsMax, SearchBudget memory) {
    List<StoredSets<P>> stored =
        request.parts().stream()
            .flatMap(sets -> stored(request.only(sets), sets, itemsMax).stream())
            .toList();
    boolean isLarge = stored.stream().mapToLong(StoredSets::items).sum() > itemsMax;
    long rare = isLarge ? ~setsWith(stored, ItemSampler.SUFFICIENT_SAMPLE) : PackedCounts.BOTH;
    Supplier<Counter> ofPages =
        () -> new Counter(memory).add(Pass.ofPages(open(request.only(rare), 0), rare, itemsMax));
    Optional<Counter> read;
    if (rare == 0) {
      read = Optional.empty();
    } else if ((rare & ~setsWith(stored, USABLE_SAMPLE)) == 0) {
      read = QUICK.run(call.budget(), ofPages).filter(Counter::isFinished);
    } else {
      read = Optional.of(ofPages.get());
    }
    Counter counter = read.orElseGet(() -> new Counter(memory));
    long rest = read.isPresent() ? ~rare : PackedCounts.BOTH;
    stored.forEach(sets -> sets.pass(rest).ifPresent(counter::add));
    passes.addAll(counter.added);
    return new Count(counter.size, counter.fields.result(), counter.isWhole, warnings());
  }

  /** Empty if the range of some sets is small, or if its sample cannot be read quickly. */
  private Optional<StoredSets<P>> stored(RequestedSets request, long sets, long itemsMax) {
    try (ItemSource<P> probe =
        opener.open(call, RequestedSets.none(request.range()), SAMPLE_ROWS)) {
      Sample sample = probe.sample().orElseThrow();
      if (!sample.isBounded(SAMPLE_ROWS) || sample.representedRows() <= itemsMax) {
        return Optional.empty();
      }
    } catch (SearchBudgetExceededException e) {
      // The read of the pages reports the limit.
      return Optional.empty();
    }
    return SampleTries.read(
        call.budget(),
        SAMPLE_ROWS,
        rows -> new StoredSets<>(open(request, rows), sets),
        StoredSets::isWhole,
        warnings::add);
  }

  private long setsWith(List<StoredSets<P>> stored, long items) {
    return stored.stream().mapToLong(sets -> sets.setsWith(items)).sum();
  }

  private ItemSource<P> open(RequestedSets sets, long sampleRows) {
    opened.add(opener.open(call, sets, sampleRows));
    return opened.getLast();
  }

  /** The counts of some passes. */
  private final class Counter {
    final FieldCount fields;
    final List<Pass<P>> added = new ArrayList<>();
    SampleSize size = new SampleSize(0, 1, 1);
    boolean isWhole = true;

    Counter(SearchBudget memory) {
      fields = new FieldCount(memory);
    }

    @CanIgnoreReturnValue
    Counter add(Pass<P> pass) {
      ItemSampler<P, ?> sampler = new ItemSampler<>(pass, fields);
      isWhole &= sampler.read();
      size = size.plus(sampler.size());
      added.add(pass);
      return this;
    }

    /** Whether the first pass was not stopped by the end of an attempt. */
    boolean isFinished() {
      return added.getFirst().source().warnings().stream().noneMatch(Attempt::isReason);
    }
  }

  Recount recount(Wanted wanted) {
    ValueRecount recount = new ValueRecount(wanted.values);
    boolean isWhole = passes.stream().allMatch(pass -> new ItemSampler<>(pass, recount).read());
    return new Recount(recount.counts(), isWhole, warnings());
  }

  private List<String> warnings() {
    passes.forEach(pass -> warnings.addAll(pass.source().warnings()));
    return List.copyOf(warnings);
  }

  @Override
  public void close() {
    opened.forEach(ItemSource::close);
  }
}

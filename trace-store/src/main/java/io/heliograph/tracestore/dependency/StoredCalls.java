package io.heliograph.tracestore.dependency;

import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.estimate.Estimation;
import io.heliograph.storage.estimate.Read;
import io.heliograph.storage.estimate.SampledRows;
import io.heliograph.storage.sample.Sample;
import io.heliograph.storage.sample.StoredSamples;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.tracestore.copy.CopySources;
import io.heliograph.tracestore.page.PageCall;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.page.SpanSampler;
import io.heliograph.tracestore.read.TraceReads;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Reads calls from a shard's stored sample, for one query. Confined to the reading thread.
 *
 * <p>A share of the pages is a poor sample of a long range. All pages must be listed first, the
 * chosen ones may be evicted, and a day at a share of 1/170 has no page of most minutes. The stored
 * sample has none of these problems, but at most one in 128 ordinary traces. A database with 2,000
 * calls has 16 of them there, and 200 in its share of 1/10. So the stored sample replaces the pages
 * only if it is about as dense as the share, and turns out to have enough calls.
 */
public final class StoredCalls {

  private static final long ROWS = 1_000_000;
  private static final Estimation.Plan PLAN =
      new Estimation.Plan(ROWS, (long) CallSample.CALLS_MIN);

  /** Traces are sampled one by one, so a sample this much sparser than pages is still as good. */
  private static final int SPARSER_MAX = 4;

  private final StoredSamples samples;
  private final String tenant;
  private final TraceReads reads;
  private final SearchBudget budget;

  public StoredCalls(StoredSamples samples, String tenant, TraceReads reads) {
    this.samples = samples;
    this.tenant = tenant;
    this.reads = reads;
    this.budget = reads.budget().branch();
  }

  private Sample open(CallSample calls, long rows, Sample.Unit unit) {
    return samples.open(tenant, reads.snapshot(), calls.range(), rows, unit, budget);
  }

  /** Whether the stored sample is about as dense as the share of a partial sample. */
  private boolean isDense(CallSample calls) {
    if (!calls.isPartial()) {
      return false;
    }
    try (Sample sample = open(calls, ROWS, Sample.Unit.ROWS)) {
      return sample.isBounded(ROWS) && sample.weightMax() * calls.share() <= SPARSER_MAX;
    }
  }

  /**
   * Evaluates each page of the sample that has selected calls.
   *
   * @param evaluation called concurrently
   * @param totals creates an empty result; a slow read starts again with a smaller sample
   * @return empty if the sample is too sparse, has too few calls, or could not be read in time
   */
  <T, A> Optional<A> read(
      CallSample calls,
      Weighing weighing,
      BiFunction<SpanPage, List<PageCall>, T> evaluation,
      Supplier<A> totals,
      BiConsumer<A, T> add) {
    if (!isDense(calls)) {
      return Optional.empty();
    }
    // The callers read the pages, each in its own way.
    return Estimation.choose(
        budget,
        PLAN,
        () -> new Read<>(Optional.<A>empty(), List.of(), SampledRows.NONE),
        rows -> {
          try (Sample sample = open(calls, rows, Sample.Unit.TRACES)) {
            A sum = totals.get();
            LongAdder found = new LongAdder();
            TraceReads view = view(sample).unmasked();
            view.evaluateAll(
                view.scan(calls.candidates(), calls.range(), ScanOrder.OLDEST_FIRST),
                calls.evaluating(view, weighed(sample, weighing, found), evaluation),
                result -> add.accept(sum, result));
            return Optional.of(
                new Read<>(Optional.of(sum), List.of(), sample.size().withMatches(found.sum())));
          }
        },
        reads::warn);
  }

  /** Weighs or drops a call, given the number of traces that its trace represents. */
  interface Weighing {
    Optional<PageCall> apply(SpanPage page, PageCall call, double traces);
  }

  private static CallSample.Adjustment weighed(Sample sample, Weighing weighing, LongAdder found) {
    return (_, page, calls) -> {
      Optional<long[]> weights =
          calls.isEmpty() ? Optional.empty() : SpanSampler.weights(sample, page);
      List<PageCall> weighed = new ArrayList<>();
      for (PageCall call : calls) {
        long weight = weights.isPresent() ? weights.get()[call.row()] : 1;
        if (weight > 0) {
          found.increment();
          weighing.apply(page, call, (double) weight).ifPresent(weighed::add);
        }
      }
      return weighed;
    };
  }

  /** Runs a lookup by trace ID on the sample from which {@link #read} would read the calls. */
  void lookUp(CallSample calls, Consumer<TraceReads> lookup) {
    if (isDense(calls)) {
      try (Sample sample = open(calls, ROWS, Sample.Unit.TRACES)) {
        lookup.accept(view(sample));
      }
    }
  }

  private TraceReads view(Sample sample) {
    return new TraceReads(sample.snapshot(), budget, CopySources.NONE);
  }
}

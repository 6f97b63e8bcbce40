package io.heliograph.logindex.search;

import com.google.common.base.Suppliers;
import io.heliograph.logindex.record.RecordIndexedFields;
import io.heliograph.logindex.result.Aggregated;
import io.heliograph.logindex.result.ResultStatistics;
import io.heliograph.logindex.result.SeverityRange;
import io.heliograph.storage.aggregate.Accumulator;
import io.heliograph.storage.budget.Attempt;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.estimate.SampleTries;
import io.heliograph.storage.estimate.SampledRows;
import io.heliograph.storage.sample.Sample;
import io.heliograph.storage.sample.StoredSamples;
import io.heliograph.storage.search.SearchSnapshot;
import io.heliograph.storage.search.TimeRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Aggregates records in a time that does not depend on their number, with the stored sample.
 * Confined to the searching thread.
 *
 * <p>No single sample suits every filter. Of 36 million records, one of 140,000 is enough without a
 * filter. If 1 % match, it has 1,400 of them, so a larger one is read. If 20 records match, it most
 * likely has none, and only an exact scan is of use; the index usually makes that short. Severe
 * records are few and each may matter, so they are read exactly where that is cheap.
 */
public final class SampledReads {

  private static final Attempt EXACT = new Attempt(Duration.ofSeconds(2), true);

  /** For a read that only improves an estimate. */
  private static final Attempt BRIEF = new Attempt(Duration.ofMillis(500), true);

  /** The cost of summaries does not grow with the records, and a sample would be little faster. */
  private static final Attempt SUMMARIES = new Attempt(Duration.ofSeconds(10), true);

  private static final int SELECTIVE_FACTOR = 16;

  /** With fewer matches in the sample, an exact scan is tried briefly. */
  private static final int FEW_MATCHES = 1_000;

  /** With fewer, an estimate says nothing, so the scan has only the limits of the query. */
  private static final int RARE_MATCHES = 10;

  private final StoredSamples samples;
  private final String tenant;
  private final SearchSnapshot snapshot;
  private final SearchBudget budget;

  /** The caller closes the snapshot and the budget. */
  public SampledReads(
      StoredSamples samples, String tenant, SearchSnapshot snapshot, SearchBudget budget) {
    this.samples = samples;
    this.tenant = tenant;
    this.snapshot = snapshot;
    this.budget = budget;
  }

  /** A new read of all records. */
  public RecordSource source() {
    return new RecordSource(snapshot, budget);
  }

  /** Aggregates a sample of at most about this many rows, or all records if there is no sample. */
  public <A extends Accumulator<MatchedPage, A>> Aggregated<A> sample(
      RecordQuery query, long rows, Supplier<A> factory) {
    return inSample(query.range(), rows, source -> source.aggregateCovered(query, factory));
  }

  private <T> T inSample(TimeRange range, long rows, Function<RecordSource, T> read) {
    try (Sample sample = samples.open(tenant, snapshot, range, rows, Sample.Unit.ROWS, budget)) {
      return read.apply(new RecordSource(sample, budget));
    }
  }

  /** Looks up records without the object store: if some are evicted, only those of the sample. */
  public FoundRecords examples(Set<RecordKey> keys, TimeRange range) {
    snapshot.ignoreThinning();
    Function<RecordSource, List<FoundRecord>> lookUp =
        source -> List.copyOf(RecordContext.records(source, keys, range).values());
    long rows = 2 * SELECTIVE_FACTOR * Sampling.DEFAULT.records();
    List<FoundRecord> found =
        EXACT
            .run(budget, () -> lookUp.apply(source()))
            .or(() -> EXACT.run(budget, () -> inSample(range, rows, lookUp)))
            .orElse(List.of());
    return new FoundRecords(found, source().statistics());
  }

  /** Aggregates exactly if that is quick, and otherwise estimates. */
  public <A extends Accumulator<MatchedPage, A>> Aggregated<A> aggregate(
      RecordQuery query, Sampling sampling, Supplier<A> factory) {
    return sampling.equals(Sampling.NONE)
        ? source().aggregateCovered(query, factory)
        : ifQuick(source -> ifAffordable(source, query, sampling.exactRowsMax(), factory))
            .orElseGet(() -> estimate(query, sampling, factory));
  }

  /** Runs an exact read; empty if it declines, takes long or needs the object store. */
  public <A> Optional<Aggregated<A>> ifQuick(Function<RecordSource, Optional<Aggregated<A>>> read) {
    return attempt(EXACT, read);
  }

  /** As {@link #ifQuick}, with more time. */
  public <A> Optional<Aggregated<A>> ifSummarized(
      Function<RecordSource, Optional<Aggregated<A>>> read) {
    return attempt(SUMMARIES, read);
  }

  /** As {@link #ifQuick}, with less time. */
  public <A> Optional<Aggregated<A>> ifBrief(Function<RecordSource, Optional<Aggregated<A>>> read) {
    return attempt(BRIEF, read);
  }

  private <A> Optional<Aggregated<A>> attempt(
      Attempt attempt, Function<RecordSource, Optional<Aggregated<A>>> read) {
    return attempt
        .run(budget, () -> read.apply(source()))
        .flatMap(found -> found)
        .filter(SampledReads::isFinished);
  }

  /** A read that a limit of the query stopped is finished too, because no other could follow it. */
  private static boolean isFinished(Aggregated<?> read) {
    return read.statistics().warnings().stream().noneMatch(Attempt::isReason);
  }

  /** Whether the index quickly shows that the candidate pages have at most this many rows. */
  public boolean isAffordable(RecordQuery query, long rowsMax) {
    return BRIEF.run(budget, () -> source().isAffordable(query, rowsMax)).orElse(false);
  }

  /** Aggregates all records of a source, if its candidate pages have at most this many rows. */
  private static <A extends Accumulator<MatchedPage, A>> Optional<Aggregated<A>> ifAffordable(
      RecordSource source, RecordQuery query, long rowsMax, Supplier<A> factory) {
    return source.isAffordable(query, rowsMax)
        ? Optional.of(source.aggregateCovered(query, factory))
        : Optional.empty();
  }

  /** Aggregates a sample, and the severities that are rare enough exactly. */
  public <A extends Accumulator<MatchedPage, A>> Aggregated<A> estimate(
      RecordQuery query, Sampling sampling, Supplier<A> factory) {
    for (SeverityRange range :
        List.of(SeverityRange.WARN, SeverityRange.ERROR, SeverityRange.FATAL)) {
      int least = range.least();
      int greatest = SeverityRange.FATAL.greatest();
      RecordQuery severe =
          query
              .among(RecordIndexedFields.severities(least, greatest))
              .where((page, rows, _) -> rows.and(page.severities().between(least, greatest)));
      Optional<Aggregated<A>> exact =
          ifBrief(source -> ifAffordable(source, severe, 2 * sampling.records(), factory));
      if (exact.isPresent()) {
        RecordQuery others =
            query.where((page, rows, _) -> rows.andNot(page.severities().between(least, greatest)));
        Aggregated<A> sum = fromSample(others, sampling, factory);
        sum.merged().merge(exact.get().merged());
        return new Aggregated<>(
            sum.merged(), exact.get().statistics().followedBy(sum.statistics()));
      }
    }
    return fromSample(query, sampling, factory);
  }

  private <A extends Accumulator<MatchedPage, A>> Aggregated<A> fromSample(
      RecordQuery query, Sampling sampling, Supplier<A> factory) {
    List<String> warnings = new ArrayList<>();
    long rows = 2 * sampling.records();
    Optional<Aggregated<A>> found =
        SampleTries.read(
            budget,
            rows,
            wanted -> sample(query, wanted, factory),
            SampledReads::isFinished,
            warnings::add);
    if (warnings.isEmpty() && matches(found) < rows / SELECTIVE_FACTOR) {
      found =
          attempt(EXACT, _ -> Optional.of(sample(query, SELECTIVE_FACTOR * rows, factory)))
              .or(Suppliers.ofInstance(found));
    }
    Supplier<Aggregated<A>> exact = () -> source().aggregateCovered(query, factory);
    if (found.isEmpty()) {
      return SampleTries.FALLBACK.run(budget, exact).orElseGet(exact);
    }
    // Under overload, a poor estimate is better than a timeout.
    if (matches(found) < (warnings.isEmpty() ? RARE_MATCHES : 1)) {
      return exact.get();
    }
    ResultStatistics statistics = found.get().statistics();
    Aggregated<A> estimate =
        new Aggregated<>(
            found.get().merged(),
            warnings.isEmpty() || statistics.sample().isEmpty()
                ? statistics
                : statistics.withWarning(warnings.getFirst()));
    return matches(found) < FEW_MATCHES
        ? ifBrief(source -> Optional.of(source.aggregateCovered(query, factory))).orElse(estimate)
        : estimate;
  }

  /** The greatest number if the result is not an estimate. */
  private static long matches(Optional<? extends Aggregated<?>> found) {
    return found
        .flatMap(read -> read.statistics().sample())
        .map(SampledRows::matchedRows)
        .orElse(Long.MAX_VALUE);
  }
}

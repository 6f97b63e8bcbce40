package io.heliograph.logindex.search;

import io.heliograph.base.warning.Warning;
import io.heliograph.logindex.record.RecordIndexedFields;
import io.heliograph.logindex.result.Aggregated;
import io.heliograph.logindex.result.SeverityRange;
import io.heliograph.storage.aggregate.Accumulator;
import io.heliograph.storage.budget.Attempt;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.estimate.Estimation;
import io.heliograph.storage.estimate.Read;
import io.heliograph.storage.sample.Sample;
import io.heliograph.storage.sample.StoredSamples;
import io.heliograph.storage.search.SearchSnapshot;
import io.heliograph.storage.search.TimeRange;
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
 * <p>Severe records are few and each may matter, so they are read exactly where that is cheap.
 */
public final class SampledReads {

  private static final int SELECTIVE_FACTOR = 16;

  private final StoredSamples samples;
  private final String tenant;
  private final SearchSnapshot snapshot;
  private final SearchBudget budget;
  private boolean hasSampledErrors;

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
        Estimation.QUICK
            .run(budget, () -> lookUp.apply(source()))
            .or(() -> Estimation.QUICK.run(budget, () -> inSample(range, rows, lookUp)))
            .orElse(List.of());
    return new FoundRecords(found, source().statistics());
  }

  /** Aggregates exactly if that is quick, and otherwise estimates. */
  public <A extends Accumulator<MatchedPage, A>> Aggregated<A> aggregate(
      RecordQuery query, Sampling sampling, Supplier<A> factory) {
    return sampling.equals(Sampling.NONE)
        ? source().aggregateCovered(query, factory)
        : attempt(
                Estimation.QUICK,
                source -> ifAffordable(source, query, sampling.exactRowsMax(), factory))
            .orElseGet(() -> estimate(query, sampling, factory));
  }

  /** Runs an exact read; empty if it declines, takes long or needs the object store. */
  public <A> Optional<Aggregated<A>> attempt(
      Attempt attempt, Function<RecordSource, Optional<Aggregated<A>>> read) {
    return attempt
        .finish(
            budget,
            () -> read.apply(source()),
            found -> found.map(it -> it.statistics().warnings()).orElse(List.of()))
        .flatMap(found -> found);
  }

  /** Whether the index quickly shows that the candidate pages have at most this many rows. */
  public boolean isAffordable(RecordQuery query, long rowsMax) {
    return Estimation.BRIEF.run(budget, () -> source().isAffordable(query, rowsMax)).orElse(false);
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
          attempt(
              Estimation.BRIEF,
              source -> ifAffordable(source, severe, 2 * sampling.records(), factory));
      if (exact.isPresent()) {
        RecordQuery others =
            query.where((page, rows, _) -> rows.andNot(page.severities().between(least, greatest)));
        Aggregated<A> sum = fromSample(others, sampling, factory);
        hasSampledErrors |= range == SeverityRange.FATAL;
        sum.merged().merge(exact.get().merged());
        return new Aggregated<>(
            sum.merged(), exact.get().statistics().followedBy(sum.statistics()));
      }
    }
    hasSampledErrors = true;
    return fromSample(query, sampling, factory);
  }

  /** Whether an estimate so far has left the errors to its sample. */
  public boolean hasSampledErrors() {
    return hasSampledErrors;
  }

  private <A extends Accumulator<MatchedPage, A>> Aggregated<A> fromSample(
      RecordQuery query, Sampling sampling, Supplier<A> factory) {
    List<Warning> warnings = new ArrayList<>();
    long rows = 2 * sampling.records();
    Function<Aggregated<A>, Read<Aggregated<A>>> read = found -> found.statistics().read(found);
    Aggregated<A> found =
        Estimation.choose(
            budget,
            new Estimation.Plan(
                rows,
                SELECTIVE_FACTOR * rows,
                Estimation.RARE_MATCHES,
                Estimation.SUFFICIENT_MATCHES,
                Estimation.BRIEF.time()),
            () -> read.apply(source().aggregateCovered(query, factory)),
            wanted -> Optional.of(read.apply(sample(query, wanted, factory))),
            warnings::add);
    return warnings.isEmpty()
        ? found
        : new Aggregated<>(found.merged(), found.statistics().withWarning(warnings.getFirst()));
  }
}

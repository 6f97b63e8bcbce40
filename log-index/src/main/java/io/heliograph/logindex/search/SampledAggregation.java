package io.heliograph.logindex.search;

import io.heliograph.logindex.record.RecordIndexedFields;
import io.heliograph.logindex.result.SeverityRange;
import io.heliograph.storage.aggregate.Accumulator;
import io.heliograph.storage.aggregate.Aggregation;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.PageScan;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.ScannedPage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Aggregates a sample of the pages of a query, and extrapolates to all.
 *
 * <p>Pages are read in an order whose every prefix is spread evenly over the time range, until
 * enough of them have matches. A selective filter therefore reads more pages, and is exact if few
 * pages match. Warnings, errors and fatal records are separately sampled strata, so a rare severity
 * is counted exactly among any number of other records.
 *
 * <p>Pages are read in rounds, and a stratum closes only at the end of a round. The sample
 * therefore does not depend on the number or the timing of threads. Confined to the searching
 * thread.
 *
 * @param <A> the counts
 */
public final class SampledAggregation<A extends ScalableCounts<A>> {

  /** Each of these ranges is a stratum. Stratum 0 has all other records. */
  private static final List<SeverityRange> SEVERE =
      List.of(SeverityRange.WARN, SeverityRange.ERROR, SeverityRange.FATAL);

  /** The stratum of each range of severities, by its number. */
  private static final int[] STRATA =
      Stream.of(SeverityRange.values()).mapToInt(range -> SEVERE.indexOf(range) + 1).toArray();

  private static final int ROUND_PAGES_MIN = 16;

  /** The fractional part of the golden ratio, times 2^64. */
  private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

  private static final Comparator<ScannedPage> BY_TIME =
      Comparator.comparing(
          ScannedPage::summary,
          Comparator.comparingLong(PageSummary::minTimeUnixNanos)
              .thenComparingLong(PageSummary::maxTimeUnixNanos)
              .thenComparingLong(PageSummary::minLogOffset)
              .thenComparingLong(PageSummary::maxLogOffset));

  private final RecordSource source;
  private final RecordQuery query;
  private final Sampling sampling;
  private final Supplier<A> factory;
  private final List<Stratum> strata = new ArrayList<>();
  private final Aggregation<MatchedPage, A> exact;
  private final Aggregation<MatchedPage, ByStratum> sampled = new Aggregation<>(ByStratum::new);

  private SampledAggregation(
      RecordSource source, RecordQuery query, Sampling sampling, Supplier<A> factory) {
    this.source = source;
    this.query = query;
    this.sampling = sampling;
    this.factory = factory;
    this.exact = new Aggregation<>(factory);
  }

  /** As {@link RecordSource#aggregate}, but estimates if the query has too many pages. */
  public static <A extends ScalableCounts<A>> Sampled<A> run(
      RecordSource source, RecordQuery query, Sampling sampling, Supplier<A> factory) {
    if (sampling.equals(Sampling.NONE)) {
      return new Sampled<>(source.aggregate(query, factory), 0);
    }
    SampledAggregation<A> aggregation = new SampledAggregation<>(source, query, sampling, factory);
    source.run(aggregation::read);
    return aggregation.result();
  }

  private void read() {
    PageScan scan = source.pages(query, query.order());
    List<ScannedPage> pages = scan.rest();
    if (sampling.isExactFor(pages.stream().mapToLong(page -> page.summary().rowCount()).sum())) {
      source.feed(exact, query, scan.again(pages));
      return;
    }
    strata.add(new Stratum(pages, sampling.records()));
    for (SeverityRange range : SEVERE) {
      RecordQuery severe =
          query.among(RecordIndexedFields.severities(range.least(), range.greatest()));
      List<ScannedPage> candidates = source.pages(severe, ScanOrder.OLDEST_FIRST).rest();
      strata.add(new Stratum(candidates, Math.ceilDiv(sampling.records(), 2)));
    }
    Queue<ScannedPage> remaining = spread(pages);
    for (int read = 0; !remaining.isEmpty(); ) {
      List<ScannedPage> round = take(remaining, Math.max(ROUND_PAGES_MIN, read / 4));
      source.feed(sampled, query, scan.again(round));
      strata.forEach(Stratum::endRound);
      read += round.size();
    }
  }

  /* The n-th page is near n times the golden ratio, modulo 1, of the way through the range. */
  private static Queue<ScannedPage> spread(List<ScannedPage> pages) {
    List<ScannedPage> byTime = pages.stream().sorted(BY_TIME).toList();
    List<Integer> visitOrder =
        IntStream.range(0, byTime.size())
            .boxed()
            .sorted(Comparator.comparingLong(index -> index * GOLDEN_RATIO))
            .toList();
    ScannedPage[] inVisitOrder = new ScannedPage[byTime.size()];
    for (int position = 0; position < inVisitOrder.length; position++) {
      inVisitOrder[visitOrder.get(position)] = byTime.get(position);
    }
    return new ArrayDeque<>(List.of(inVisitOrder));
  }

  /** The next pages that an open stratum needs. */
  private List<ScannedPage> take(Queue<ScannedPage> remaining, int count) {
    List<ScannedPage> round = new ArrayList<>();
    while (round.size() < count && !remaining.isEmpty()) {
      ScannedPage page = remaining.remove();
      boolean isNeeded = false;
      for (Stratum stratum : strata) {
        isNeeded |= stratum.take(page);
      }
      if (isNeeded) {
        round.add(page);
      }
    }
    return round;
  }

  private Sampled<A> result() {
    A all = exact.merged();
    List<A> parts = strata.isEmpty() ? List.of() : sampled.merged().parts;
    boolean isEstimate = false;
    for (int i = 0; i < parts.size(); i++) {
      Optional<SampleWeight> weight = strata.get(i).weight();
      weight.ifPresent(parts.get(i)::scale);
      isEstimate |= weight.isPresent();
      all.merge(parts.get(i));
    }
    return new Sampled<>(all, isEstimate ? strata.stream().mapToLong(Stratum::records).sum() : 0);
  }

  /** The counts of one worker, by stratum. */
  private final class ByStratum implements Accumulator<MatchedPage, ByStratum> {

    final List<A> parts = strata.stream().map(_ -> factory.get()).toList();

    @Override
    public void add(MatchedPage matched) {
      int[] severities = matched.page().severities().toInts();
      List<RowSet> rows = strata.stream().map(_ -> RowSet.none(severities.length)).toList();
      for (int row : matched.rows().toArray()) {
        rows.get(STRATA[SeverityRange.numberOf(severities[row])]).add(row);
      }
      for (int i = 0; i < parts.size(); i++) {
        if (strata.get(i).isOpen() && !rows.get(i).isEmpty()) {
          parts.get(i).add(matched.only(rows.get(i)));
          strata.get(i).count(rows.get(i).count(), severities.length);
        }
      }
    }

    @Override
    public void merge(ByStratum other) {
      for (int i = 0; i < parts.size(); i++) {
        parts.get(i).merge(other.parts.get(i));
      }
    }
  }
}

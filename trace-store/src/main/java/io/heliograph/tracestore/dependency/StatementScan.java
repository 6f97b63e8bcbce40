package io.heliograph.tracestore.dependency;

import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.rollup.RestOfPages;
import io.heliograph.storage.rollup.RollupReader;
import io.heliograph.storage.search.PageScan;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.tracestore.page.PageCall;
import io.heliograph.tracestore.page.PageRelations;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.read.ReadOutcome;
import io.heliograph.tracestore.read.TraceReads;
import io.heliograph.wire.trace.OtherNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Groups a shard's calls by normalized statement. Immutable. */
public record StatementScan(CallSample sample) implements DependencyRead<StatementScan.Result> {

  /** The calls of further statements are counted under {@link OtherNames#NAME}. */
  static final int STATEMENTS_MAX = 10_000;

  /** The pages that rollups do not cover are few, and a share of them could be a single one. */
  private static final int REST_PAGES_MIN = 8;

  /** Memory in bytes, excluding the text. */
  private static final long STATEMENT_BYTES = 1_500;

  private static final long REPEAT_BYTES = 112;

  /** The statements of a shard, unordered. Confined to one thread. */
  public record Result(
      List<StatementCalls> statements, List<RepeatedCalls> repeats, ReadOutcome outcome) {}

  private record PageResult(List<StatementCalls> statements, List<RepeatedCalls> repeats) {}

  /**
   * For a partial sample or thinned spans, it uses the stored slices and samples only the rest. If
   * there are no slices yet, it reads the stored sample instead. All calls are weighted as if they
   * were in a sample of the requested share, so that the results of shards can be added.
   */
  @Override
  public Result read(TraceReads all, RollupReader rollups, StoredCalls stored) {
    CallSample calls = sample.within(all.snapshot().scope());
    TraceReads reads = all.unmasked();
    Totals totals = new Totals(reads);
    boolean isThinned = reads.snapshot().isThinned(calls.range());
    if (!calls.isPartial() && !isThinned) {
      reads.run(() -> calls.readAll(reads, StatementScan::evaluate, totals::add));
      return totals.result();
    }
    reads.run(() -> {
      RestOfPages rest =
          rollups.select(
              StatementRollup.KIND,
              calls.range(),
              calls.candidates(),
              slice -> StatementRollup.read(slice, calls),
              slice -> StatementRollup.readWhole(slice, calls),
              edges ->
                  edges.forEach(
                      sums -> totals.add(sums.statements(), sums.repeats(), calls.share())));
      Optional<Totals> sampled =
          totals.statements.isEmpty()
              ? stored.read(
                  calls,
                  (_, call, traces) -> Optional.of(call.times(traces)),
                  StatementScan::evaluate,
                  () -> new Totals(reads),
                  Totals::add)
              : Optional.empty();
      Totals read = sampled.orElseGet(() -> new Totals(reads));
      double weight = sampled.isPresent() ? calls.share() : readRest(calls, reads, rest, read);
      totals.add(read.statements.values(), read.repeats, weight);
    });
    return totals.result();
  }

  /** Samples the calls that rollups do not have, and returns their weight. */
  private static double readRest(
      CallSample calls, TraceReads reads, RestOfPages rest, Totals totals) {
    PageScan scan = reads.snapshot().scan(rest, calls.range(), ScanOrder.SCATTERED, reads.budget());
    CallSample.Adjustment uncounted =
        (scanned, page, found) -> {
          RowSet rows = rest.rows(scanned, page.starts());
          return found.stream().filter(call -> rows.contains(call.row())).toList();
        };
    return calls.readShare(
        reads,
        scan,
        REST_PAGES_MIN,
        calls.evaluating(reads, uncounted, StatementScan::evaluate),
        totals::add);
  }

  private static PageResult evaluate(SpanPage page, List<PageCall> calls) {
    PageRelations spans = new PageRelations(page);
    PageStatements texts = new PageStatements(page, spans);
    PageResult found = new PageResult(new ArrayList<>(), new ArrayList<>());
    texts
        .group(calls)
        .forEach((text, group) -> {
          found.statements().add(StatementCalls.of(text, group, spans));
          found.repeats().addAll(RepeatedCalls.of(text, group, spans, texts).values());
        });
    return found;
  }

  private static final class Totals {
    private final TraceReads reads;
    private final Map<String, StatementCalls> statements = new HashMap<>();
    private final List<RepeatedCalls> repeats = new ArrayList<>();

    Totals(TraceReads reads) {
      this.reads = reads;
    }

    Result result() {
      return new Result(List.copyOf(statements.values()), repeats, reads.outcome());
    }

    void add(PageResult page) {
      add(page.statements, page.repeats, 1);
    }

    void add(Collection<StatementCalls> more, Collection<RepeatedCalls> repeated, double weight) {
      for (StatementCalls calls : more) {
        calls.red().scale(weight);
        add(calls);
      }
      reads.reserve(REPEAT_BYTES * repeated.size());
      repeated.forEach(calls -> repeats.add(calls.times(weight)));
    }

    private void add(StatementCalls calls) {
      boolean isNew = !statements.containsKey(calls.text());
      if (isNew && statements.size() >= STATEMENTS_MAX) {
        statements.merge(OtherNames.NAME, calls.withText(OtherNames.NAME), StatementCalls::plus);
        return;
      }
      reads.reserve(isNew ? STATEMENT_BYTES + calls.text().length() : 0);
      statements.merge(calls.text(), calls, StatementCalls::plus);
    }
  }
}

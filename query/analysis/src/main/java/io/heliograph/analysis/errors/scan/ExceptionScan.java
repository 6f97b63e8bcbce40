package io.heliograph.analysis.errors.scan;

import io.heliograph.analysis.errors.fingerprint.GroupingRules;
import io.heliograph.base.warning.Warning;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.rollup.RestOfPages;
import io.heliograph.storage.rollup.RollupReader;
import io.heliograph.storage.search.PageScan;
import io.heliograph.storage.search.ParallelPageEvaluator;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.TimeRange;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Collects the exceptions of one store: from its rollups, and from the pages that they do not
 * cover. Confined to the reading thread.
 */
final class ExceptionScan {

  /** A query that needs only {@link Sighting}s stops reading pages after this time. */
  private static final Duration HISTORY_TIME = Duration.ofSeconds(5);

  private static final String HISTORY_WARNING =
      "older exceptions are still being summarized, so a group may be older than shown; repeat the query later";

  /**
   * @param sampled the sources whose recordings are wanted; empty for sightings alone
   * @param rules empty for the default ones
   * @param known a range whose sightings may be omitted, because the caller has them
   */
  record Request(
      TimeRange range,
      Optional<SourceFilter> sampled,
      Optional<GroupingRules> rules,
      Optional<TimeRange> known) {}

  private final ExceptionStore store;
  private final Grouping grouping;
  private final RollupReader reader;
  private final SearchBudget budget;
  private final ExceptionCollector collector;

  ExceptionScan(
      ExceptionStore store,
      Grouping grouping,
      RollupReader reader,
      SearchBudget budget,
      ExceptionCollector collector) {
    this.store = store;
    this.grouping = grouping;
    this.reader = reader;
    this.budget = budget;
    this.collector = collector;
  }

  void run(Request request) {
    TimeRange rowRange = store.rowRange(request.range, reader.snapshot());
    GroupedVariants variants =
        variants(
            rowRange,
            request.known,
            request.sampled.isPresent() ? budget.timeLeft() : HISTORY_TIME);
    request.sampled.ifPresent(sources -> sample(request.range, rowRange, sources, variants));
  }

  /**
   * Finds the variants in a range of row times, and adds their sightings to the collector.
   *
   * @param timeLimit for reading pages
   */
  GroupedVariants variants(TimeRange rowRange, Optional<TimeRange> known, Duration timeLimit) {
    GroupedVariants variants =
        new GroupedVariants(store, reader.snapshot().scope(), grouping, budget, collector::add);
    ParallelPageEvaluator<List<Grouping.Row>> pages =
        scan(variants.addStored(reader, rowRange, known), rowRange);
    Duration stopAt = budget.timeLeft().minus(timeLimit);
    for (var rows = pages.next(); rows.isPresent(); rows = pages.next()) {
      rows.get().forEach(variants::add);
      budget.release(ExceptionRow.BYTES * rows.get().size());
      if (stopAt.isPositive() && budget.timeLeft().compareTo(stopAt) < 0) {
        collector.warn(List.of(Warning.other(HISTORY_WARNING)));
        break;
      }
    }
    return variants;
  }

  private void sample(
      TimeRange range, TimeRange rowRange, SourceFilter sources, GroupedVariants variants) {
    RestOfPages rest =
        new StoredRecordings(range, id -> variants.source(id).filter(sources::matches), collector)
            .addAll(store, reader, rowRange);
    ParallelPageEvaluator<List<Grouping.Row>> pages = scan(rest, rowRange);
    for (var rows = pages.next(); rows.isPresent(); rows = pages.next()) {
      for (Grouping.Row grouped : rows.get()) {
        ExceptionRow row = grouped.row();
        GroupSource source = grouped.source();
        if (range.contains(row.unixNanos()) && sources.matches(source)) {
          collector.add(new Recordings(source, List.of(row.recording())), 0);
        }
      }
      budget.release(ExceptionRow.BYTES * rows.get().size());
    }
  }

  /** The caller releases the rows that it has consumed. */
  private ParallelPageEvaluator<List<Grouping.Row>> scan(RestOfPages rest, TimeRange rowRange) {
    PageScan scan = reader.snapshot().scan(rest, rowRange, ScanOrder.NEWEST_FIRST, budget);
    return reader
        .snapshot()
        .evaluate(
            scan,
            scanned -> {
              PageReader page = scanned.openMasked();

              RowSet rows = scanned.mask().visibleRows(page);
              List<ExceptionRow> found =
                  rows.isEmpty() ? List.of() : store.readReserved(page, budget);
              if (!found.isEmpty() && rest.isCovered(scanned)) {
                rows.and(rest.rows(scanned, store.rowTimes(page)));
              }
              List<Grouping.Row> kept =
                  grouping.of(found.stream().filter(each -> rows.contains(each.row())).toList());
              budget.release(ExceptionRow.BYTES * (found.size() - kept.size()));
              return Optional.of(kept);
            });
  }
}

package io.heliograph.analysis.errors.scan;

import com.google.common.collect.Comparators;
import com.google.common.math.LongMath;
import io.heliograph.analysis.errors.fingerprint.GroupingRules;
import io.heliograph.base.encoding.Bytes;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.PageScan;
import io.heliograph.storage.search.ParallelPageEvaluator;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.SearchSnapshot;
import io.heliograph.storage.search.TimeRange;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds the longest stack trace of a source in a short time range. The longest is that of the
 * outermost wrapper, which includes the others. Confined to the reading thread.
 */
final class StackTraceSearch {

  static final Comparator<Bytes> BY_LENGTH =
      Comparator.comparingInt(Bytes::length).thenComparing(Comparator.naturalOrder());

  private static final int BYTES_MAX = 256 << 10;

  /**
   * @param rules empty for the default ones
   */
  record Request(GroupSource source, TimeRange range, Optional<GroupingRules> rules) {}

  private final Request request;
  private Bytes longest = Bytes.EMPTY;

  StackTraceSearch(Request request) {
    this.request = request;
  }

  /** Reads the pages of a store, as far back as the source's spans can have started. */
  void search(
      ExceptionStore store,
      SearchSnapshot snapshot,
      GroupedVariants variants,
      SearchBudget budget) {
    variants
        .lagNanos(request.source)
        .ifPresent(lag -> {
          TimeRange rowRange =
              new TimeRange(
                  LongMath.saturatedSubtract(request.range.startUnixNanos(), lag),
                  request.range.endUnixNanos());
          PageScan scan = snapshot.scan(store.pages(), rowRange, ScanOrder.NEWEST_FIRST, budget);
          ParallelPageEvaluator<Bytes> pages =
              snapshot.evaluate(scan, page -> longestOf(store, page, budget));
          for (Optional<Bytes> text = pages.next(); text.isPresent(); text = pages.next()) {
            longest = Comparators.max(longest, text.get(), BY_LENGTH);
          }
        });
  }

  private Optional<Bytes> longestOf(
      ExceptionStore store, ScannedPage scanned, SearchBudget budget) {
    PageReader page = scanned.openMasked();
    RowSet visible = scanned.mask().visibleRows(page);
    List<ExceptionRow> rows = store.readReserved(page, budget);
    Optional<Bytes> text =
        new Grouping(request.rules, budget)
                .of(
                    rows.stream()
                        .filter(row ->
                            visible.contains(row.row()) && request.range.contains(row.unixNanos()))
                        .toList())
                .stream()
                .filter(grouped -> grouped.source().isSameAs(request.source))
                .map(grouped -> grouped.row().stackTrace().get())
                .map(one ->
                    one.length() > BYTES_MAX ? Bytes.copyOf(one.unsafeArray(), 0, BYTES_MAX) : one)
                .max(BY_LENGTH);
    budget.release(ExceptionRow.BYTES * rows.size());
    return text;
  }

  Bytes longest() {
    return longest;
  }
}

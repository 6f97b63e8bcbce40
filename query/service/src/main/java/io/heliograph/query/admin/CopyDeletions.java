package io.heliograph.query.admin;

import io.heliograph.base.file.StorageException;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.warning.Warning;
import io.heliograph.ingestlog.Signal;
import io.heliograph.metricstore.span.SpanSeriesFilter;
import io.heliograph.metricstore.write.DeletedSeries;
import io.heliograph.query.admin.TextCopy.Place;
import io.heliograph.query.call.Budgets;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.ShardMethod;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.WordMatcher;
import io.heliograph.storage.rollup.EntryFilter;
import io.heliograph.storage.rollup.SliceDeletion;
import io.heliograph.storage.rollup.SummaryEntry;
import io.heliograph.storage.search.TimeRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Erases the texts that the server has copied from the items of a deletion.
 *
 * <p>A copy does not know its items, and a filter such as {@code user.id:4711} does not name their
 * texts. The texts of a large deletion would not fit in memory, but the copies are few. So the
 * shards test the copies against the items that will be deleted, and then test the matches against
 * the items that remain. A deletion of data points erases the copies that only deleted items have.
 * It is in the log, so replicas and restores repeat it without a search.
 *
 * <p>This runs before the items are deleted: after a crash in between, a retry still finds them.
 *
 * <p>Example: the records of user 4711 are "no card for Halvorsen" and "timeout". Both are error
 * patterns, and an incident quotes both. Other users have timeouts too, so only the first is
 * erased.
 *
 * <p>Thread-safe.
 */
final class CopyDeletions {

  /** A remaining item with a common text is found at once. In doubt, the copy is erased. */
  private static final Duration REMAINING_SEARCH_TIME = Duration.ofSeconds(5);

  /** Bounds a request to a shard and a frame, at up to three bytes per character. */
  private static final int BATCH_LENGTH_MAX = 128 << 10;

  private static final int COPY_OVERHEAD_LENGTH = 32;

  record Request(Signal signal, RecordSelection items, List<TextCopy> copies) {}

  /**
   * @param named the error patterns that the filter names. They are erased in any case, because
   *     their items may have expired
   */
  record Found(List<TextCopy> copies, List<TextCopy> named, List<String> warnings) {}

  private final ShardCall<Request, Found> ofDeleted =
      ShardCall.of("admin.copies-of-deleted", Request.class, Found.class, this::ofDeleted)
          .mutating();

  private final ShardCall<Request, Found> ofRemaining =
      ShardCall.of("admin.copies-of-remaining", Request.class, Found.class, this::ofRemaining)
          .mutating();

  private final Shards shards;
  private final DerivedSeries derived;
  private final PointDeletions points;
  private final RowDeletions rows;
  private final Budgets budgets;

  CopyDeletions(
      Shards shards,
      DerivedSeries derived,
      PointDeletions points,
      RowDeletions rows,
      Budgets budgets) {
    this.shards = shards;
    this.derived = derived;
    this.points = points;
    this.rows = rows;
    this.budgets = budgets;
  }

  List<ShardMethod> shardMethods() {
    return List.of(ofDeleted, ofRemaining);
  }

  DeletedSeries delete(String tenant, Signal signal, ItemSelection items) {
    return delete(tenant, signal, new RecordSelection(items.filter(), items.range()));
  }

  /** Continues if the client disconnects. The result warns if copies may remain. */
  DeletedSeries delete(String tenant, Signal signal, RecordSelection items) {
    shards.requireReady();
    List<TextCopy> quotes = rows.quotes(tenant, signal).stream().map(TextCopy::quote).toList();
    Set<TextCopy> erased = new LinkedHashSet<>();
    Set<TextCopy> named = new LinkedHashSet<>();
    Set<String> warnings = new LinkedHashSet<>();
    // Without quotes, the shards must still test their labels.
    for (List<TextCopy> batch : quotes.isEmpty() ? List.of(quotes) : batches(quotes)) {
      for (Found found : call(tenant, ofDeleted, new Request(signal, items, batch))) {
        erased.addAll(found.copies);
        named.addAll(found.named);
        warnings.addAll(found.warnings);
      }
    }
    for (List<TextCopy> batch : batches(erased)) {
      call(tenant, ofRemaining, new Request(signal, items, batch))
          .forEach(found -> found.copies.forEach(erased::remove));
    }
    if (quotes.stream().anyMatch(erased::contains)) {
      rows.checkQuotes();
    }
    erased.addAll(named);
    return batches(erased).stream()
        .map(batch -> points.delete(tenant, TextCopy.filter(batch), TimeRange.ALL, () -> false))
        .reduce(new DeletedSeries(0, List.copyOf(warnings)), DeletedSeries::plus);
  }

  /** Erases only the error patterns that the filter names, and only on this shard. */
  DeletedSeries deleteNamed(LocalShard shard, Call call, RecordSelection records)
      throws InterruptedException {
    Found found = ofDeleted(shard, call, new Request(Signal.LOGS, records, List.of()));
    DeletedSeries deleted = new DeletedSeries(0, found.warnings);
    for (List<TextCopy> batch : batches(found.named)) {
      deleted =
          deleted.plus(
              PendingDeletion.await(
                  rows.dataPoints(call.tenant(), TextCopy.filter(batch), TimeRange.ALL),
                  () -> false));
    }
    return deleted;
  }

  private List<Found> call(String tenant, ShardCall<Request, Found> method, Request request) {
    try (SearchBudget budget = budgets.begin(() -> false)) {
      return shards.all(new Call(TenantScope.all(tenant), budget), method, request).values();
    }
  }

  private static String remains(String reason) {
    return "labels and incidents may still contain text of the deleted items; delete by that text: "
        + reason;
  }

  private static List<List<TextCopy>> batches(Collection<TextCopy> copies) {
    List<List<TextCopy>> batches = new ArrayList<>();
    long length = BATCH_LENGTH_MAX;
    for (TextCopy copy : copies) {
      if (length >= BATCH_LENGTH_MAX) {
        batches.add(new ArrayList<>());
        length = 0;
      }
      batches.getLast().add(copy);
      length += COPY_OVERHEAD_LENGTH + copy.service().length() + copy.text().length();
    }
    return batches;
  }

  private Found ofDeleted(LocalShard shard, Call call, Request request)
      throws InterruptedException {
    RecordSelection items = request.items;
    List<Warning> reasons = new ArrayList<>(derived.awaitStores());
    Set<TextCopy> copies = new HashSet<>(request.copies);
    try (SearchBudget budget = unlimited(() -> false)) {
      copies.addAll(LabelCopies.list(shard, call.tenant(), request.signal, budget, reasons));
    }
    TextMatcher matcher = new TextMatcher(copies);
    if (!matcher.isDone()) {
      try (SearchBudget budget = unlimited(matcher::isDone)) {
        List<Warning> missed =
            read(
                new ItemTexts(shard, call.tenant(), budget, matcher::accept),
                request.signal,
                items);
        reasons.addAll(matcher.isDone() ? List.of() : missed);
      }
    }
    EntryFilter filter = new EntryFilter(items.filter(), WordMatcher.of(items.includesEscaped()));
    return new Found(
        List.copyOf(matcher.matched()),
        copies.stream().filter(copy -> names(filter, copy)).toList(),
        reasons.stream().map(reason -> remains(reason.text())).toList());
  }

  private static boolean names(EntryFilter filter, TextCopy copy) {
    return copy.place() == Place.SPAN_METRIC
        && copy.label().equals(SpanSeriesFilter.ERROR_PATTERN)
        && filter.finds(
            new SummaryEntry().withService(copy.service()),
            SliceDeletion.MESSAGE_FIELDS,
            copy.text());
  }

  /** A deletion has no limits, so it must find the texts of all its items. */
  private SearchBudget unlimited(BooleanSupplier isDone) {
    SearchBudget.Limits limits =
        new SearchBudget.Limits(
            Duration.ofDays(1), Long.MAX_VALUE, Long.MAX_VALUE, budgets.limits().memoryBytes());
    return new Budgets(limits, budgets.memory(), budgets.nanoTime(), budgets.threads())
        .begin(isDone);
  }

  private Found ofRemaining(LocalShard shard, Call call, Request request) {
    RecordSelection deleted = request.items;
    TimeRange range = deleted.range();
    TextMatcher matcher = new TextMatcher(request.copies);
    Budgets limited = budgets.limitedTo(REMAINING_SEARCH_TIME);
    try (SearchBudget budget = limited.begin(matcher::isDone)) {
      ItemTexts texts = new ItemTexts(shard, call.tenant(), budget, matcher::accept);
      Stream.of(
              new RecordSelection(
                  new Filter.Not(deleted.filter()), range, deleted.includesEscaped()),
              all(new TimeRange(range.endUnixNanos(), Long.MAX_VALUE)),
              all(new TimeRange(TimeRange.ALL.startUnixNanos(), range.startUnixNanos())))
          .filter(items -> items.range().startUnixNanos() < items.range().endUnixNanos())
          .forEach(items -> read(texts, request.signal, items));
      // Spans and log records share their messages and names.
      switch (request.signal) {
        case TRACES -> read(texts, Signal.LOGS, all(TimeRange.ALL));
        case LOGS -> read(texts, Signal.TRACES, all(TimeRange.ALL));
        case METRICS, PROFILES -> {}
      }
    }
    return new Found(List.copyOf(matcher.matched()), List.of(), List.of());
  }

  private static RecordSelection all(TimeRange range) {
    return new RecordSelection(Filter.ALL, range);
  }

  /** Unreadable data must not keep the items themselves from being deleted. */
  private static List<Warning> read(ItemTexts texts, Signal signal, RecordSelection items) {
    try {
      return texts.read(signal, items);
    } catch (StorageException | SearchBudgetExceededException e) {
      return List.of(Warning.other(String.valueOf(e.getMessage())));
    }
  }
}

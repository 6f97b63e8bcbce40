package io.heliograph.logindex;

import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.log.LogEnds;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.warning.Warning;
import io.heliograph.logindex.result.LogContext;
import io.heliograph.logindex.result.LogRecordId;
import io.heliograph.logindex.result.LogSearchResult;
import io.heliograph.logindex.result.ResultStatistics;
import io.heliograph.logindex.search.BatchBuilder;
import io.heliograph.logindex.search.FoundRecord;
import io.heliograph.logindex.search.FoundRecords;
import io.heliograph.logindex.search.Neighbourhood;
import io.heliograph.logindex.search.RecordContext;
import io.heliograph.logindex.search.RecordKey;
import io.heliograph.logindex.search.RecordPredicate;
import io.heliograph.logindex.search.RecordQuery;
import io.heliograph.logindex.search.RecordRanking;
import io.heliograph.logindex.search.RecordSource;
import io.heliograph.logindex.search.RecordsInOrder;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import io.heliograph.storage.filter.ErrorWords;
import io.heliograph.storage.paging.Cursor;
import io.heliograph.storage.search.SearchSnapshot;
import io.heliograph.storage.search.TimeRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Implements the reads of {@link LogIndex} and {@link LogTail} that return records, on one
 * snapshot. Confined to the calling thread.
 */
final class LogReads {

  private final SearchSnapshot snapshot;
  private final SearchBudget budget;

  LogReads(SearchSnapshot snapshot, SearchBudget budget) {
    this.snapshot = snapshot;
    this.budget = budget;
  }

  ResultStatistics scan(LogScan scan, RecordPredicate test, RecordsInOrder.Visitor visitor) {
    RecordSource source = new RecordSource(snapshot, budget);
    RecordQuery pages = RecordQuery.wholePages(scan.filter(), scan.range(), scan.order().ofPages());
    RecordsInOrder.show(source, pages.where(test), visitor);
    return source.statistics();
  }

  LogSearchResult search(TenantScope scope, LogSearch search) {
    long hash = search.hash(scope);
    RecordQuery query = RecordQuery.of(search.filter(), search.range(), search.order().ofPages());
    if (search.scansStalePages()) {
      query =
          new RecordQuery(ErrorWords.STALE_PAGES, query.matcher(), query.range(), query.order());
    }
    Cursor cursor = search.cursor().isEmpty() ? null : Cursor.decode(search.cursor(), hash);
    LogEnds visible = cursor == null ? snapshot.applied() : cursor.pinnedIn(snapshot);
    RecordKey after = cursor == null ? null : RecordKey.of(cursor.sortKey(), cursor.tie());
    RecordSource source = new RecordSource(snapshot, budget, LogEnds.NONE, visible);
    // Fetch one extra record to detect whether there is a next page.
    List<FoundRecord> found =
        RecordRanking.byTime(source, query, after, search.limit() + 1).records();
    String next = "";
    if (found.size() > search.limit()) {
      found = found.subList(0, search.limit());
      RecordKey last = found.getLast().key();
      next = new Cursor(hash, visible, last.orderUnixNanos(), last.tie()).encode();
    }
    if (search.isOfOneTrace() && !found.isEmpty()) {
      snapshot.limitGapsTo(FoundRecord.timesOf(found));
    }
    return new LogSearchResult(BatchBuilder.batch(found), next, visible, source.statistics());
  }

  Optional<LogContext> context(LogRecordId id, int before, int after) {
    RecordSource source = new RecordSource(snapshot, budget);
    Optional<FoundRecord> found = RecordContext.record(source, id);
    if (found.isEmpty()) {
      requireObjectsRead();
    }
    return found.map(record -> context(source, record, before, after));
  }

  private LogContext context(RecordSource source, FoundRecord record, int before, int after) {
    Neighbourhood around = new Neighbourhood(record.key(), record.resource(), before, after);
    List<FoundRecord> records = new ArrayList<>(RecordContext.neighbours(source, around));
    int position =
        (int) records.stream().filter(one -> one.key().compareTo(record.key()) < 0).count();
    records.add(position, record);
    snapshot.limitGapsTo(FoundRecord.timesOf(records));
    return new LogContext(BatchBuilder.batch(records), position, source.statistics());
  }

  FoundRecords neighbours(Neighbourhood around, TimeRange subject) {
    RecordSource source = new RecordSource(snapshot, budget);
    List<FoundRecord> records = RecordContext.neighbours(source, around);
    snapshot.limitGapsTo(subject);
    return new FoundRecords(records, source.statistics());
  }

  FoundRecords records(Set<RecordKey> keys, TimeRange range) {
    snapshot.ignoreThinning();
    RecordSource source = new RecordSource(snapshot, budget);
    List<FoundRecord> found = new ArrayList<>();
    source.run(() -> found.addAll(RecordContext.records(source, keys, range).values()));
    return new FoundRecords(found, source.statistics());
  }

  /**
   * Returns the latest records that arrived after a position, and counts the dropped ones.
   *
   * @throws SearchBudgetExceededException if the budget does not cover all of them
   */
  LogTail.Arrived arrived(RecordQuery query, LogEnds visible, TailPosition from, int capacity) {
    snapshot.ignoreThinning();
    RecordSource source = new RecordSource(snapshot, budget, from.seen(), visible);
    RecordRanking ranking =
        RecordRanking.byArrival(source, query, from.within(), capacity, /* isLatestFirst= */ true);
    requireWithinBudget(source);
    List<FoundRecord> records = ranking.records().reversed();
    return new LogTail.Arrived(
        BatchBuilder.batch(records), ranking.matched() - records.size(), List.of());
  }

  /**
   * Returns the earliest records that arrived after a position.
   *
   * @param maySkip whether to skip, with a warning, the records that exceed the budget
   * @throws SearchBudgetExceededException if the budget is exceeded and skipping is not allowed
   */
  Backlog backlog(RecordQuery query, TailPosition from, int capacity, boolean maySkip) {
    snapshot.ignoreThinning();
    LogEnds end = from.nextStretch(snapshot, query, budget);
    RecordSource source = new RecordSource(snapshot, budget, from.seen(), end);
    RecordRanking ranking =
        RecordRanking.byArrival(source, query, from.within(), capacity, /* isLatestFirst= */ false);
    List<FoundRecord> records = ranking.records();
    if (maySkip && source.exhausted().isPresent()) {
      Warning warning =
          source.exhausted().get().prefixed("the tail skipped records at a query limit: ");
      return new Backlog(
          new LogTail.Arrived(
              BatchBuilder.batch(records), ranking.matched() - records.size(), List.of(warning)),
          TailPosition.at(end));
    }
    requireWithinBudget(source);
    requireObjectsRead();
    return new Backlog(
        new LogTail.Arrived(BatchBuilder.batch(records), 0, List.of()),
        ranking.matched() > records.size() && !records.isEmpty()
            ? from.behind(records.getLast().key())
            : TailPosition.at(end));
  }

  private static void requireWithinBudget(RecordSource source) {
    if (source.exhausted().isPresent()) {
      throw new SearchBudgetExceededException(source.exhausted().get());
    }
  }

  /** Fails if an archived object was unreadable, where a partial result would look like no data. */
  private void requireObjectsRead() {
    snapshot
        .unread()
        .ifPresent(failure -> {
          throw new StorageUnavailableException(String.valueOf(failure.getMessage()), failure);
        });
  }

  /** A part of a tail's backlog, and the tail's position after it. */
  record Backlog(LogTail.Arrived arrived, TailPosition position) {}
}

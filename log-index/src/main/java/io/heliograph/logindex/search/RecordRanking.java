package io.heliograph.logindex.search;

import io.heliograph.storage.budget.Reservation;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.paging.TopRows;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.TimeRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the best records of a scan.
 *
 * <p>Rows are converted to records after each page instead of at the end, so a search that exhausts
 * its budget keeps everything found so far. Confined to the searching thread.
 */
public final class RecordRanking {

  /** A page with at most this many matches is unlikely to be the last one needed. */
  private static final int FEW_MATCHES = 16;

  /** A tail's batch may take the free memory divided by this, which leaves room to decode it. */
  private static final int FREE_PER_ARRIVED = 64;

  /** Records are read in steps of this size between reservations. */
  private static final long STEP_BYTES = 1 << 20;

  private final int capacity;
  private final long bytesMax;
  private final Reservation memory;
  private TopRows<FoundRecord> best;
  private final Comparator<RecordKey> order;
  private long matched;

  private RecordRanking(
      int capacity, long bytesMax, Comparator<RecordKey> order, SearchBudget budget) {
    this.bytesMax = bytesMax;
    this.capacity = capacity;
    this.memory = new Reservation(budget);
    this.order = order;
    this.best = new TopRows<>(capacity, Comparator.comparing(FoundRecord::key, order));
  }

  /**
   * The first {@code capacity} records in the order of the query.
   *
   * @param after if not null, only records after this key are returned
   */
  public static RecordRanking byTime(
      RecordSource source, RecordQuery query, @Nullable RecordKey after, int capacity) {
    Comparator<RecordKey> order = query.keyOrder();
    RecordRanking ranking = new RecordRanking(capacity, Long.MAX_VALUE, order, source.budget());
    RecordScan scan =
        source.scan(after == null ? query : beyond(query, after), RecordRanking::decode);
    Predicate<RecordKey> isNew = key -> after == null || order.compare(key, after) > 0;
    source.run(() -> ranking.collect(scan, isNew, query.order() == ScanOrder.NEWEST_FIRST));
    return ranking;
  }

  /**
   * Decodes the columns of a page with few matches while other pages are being read, because
   * decoding takes longer than matching.
   */
  private static Optional<MatchedPage> decode(MatchedPage page) {
    int row = page.rows().next(0);
    if (page.rows().count() <= FEW_MATCHES) {
      FoundRecord ignored = new RecordReader(page).read(page.key(row), row);
    }
    return Optional.of(page);
  }

  /**
   * The first {@code capacity} records in an order of arrival, or fewer if memory is short.
   *
   * @param after if not null, records of its log partition up to this key are skipped
   */
  public static RecordRanking byArrival(
      RecordSource source,
      RecordQuery query,
      @Nullable RecordKey after,
      int capacity,
      boolean isLatestFirst) {
    Comparator<RecordKey> arrival = RecordKey::compareArrival;
    RecordRanking ranking =
        new RecordRanking(
            capacity,
            source.budget().memory().freeBytes() / FREE_PER_ARRIVED,
            isLatestFirst ? arrival.reversed() : arrival,
            source.budget());
    RecordScan scan = source.scan(query);
    Predicate<RecordKey> isNew =
        key ->
            after == null || key.partition() != after.partition() || key.compareArrival(after) > 0;
    source.run(() -> scan.readAll(page -> ranking.offerArrived(page, isNew, isLatestFirst)));
    return ranking;
  }

  private static RecordQuery beyond(RecordQuery query, RecordKey after) {
    TimeRange range = query.range();
    long time = after.orderUnixNanos();
    if (!range.contains(time)) {
      return query;
    }
    return query.within(
        query.order() == ScanOrder.NEWEST_FIRST
            ? new TimeRange(range.startUnixNanos(), time == Long.MAX_VALUE ? time : time + 1)
            : new TimeRange(time, range.endUnixNanos()));
  }

  private void collect(RecordScan scan, Predicate<RecordKey> isNew, boolean isNewestFirst) {
    Optional<MatchedPage> page = scan.next();
    while (page.isPresent()) {
      scan.read(page.get(), found -> offerByTime(found, isNew, isNewestFirst));
      page = best.isFull() ? scan.next(best.worst().key().orderUnixNanos()) : scan.next();
    }
  }

  /** Offers the rows of a page in time order, until one is not wanted. */
  private void offerByTime(MatchedPage page, Predicate<RecordKey> isNew, boolean isNewestFirst) {
    RowsByTime rows = new RowsByTime(page, isNewestFirst);
    List<Row> first = new ArrayList<>();
    do {
      RecordKey key = page.key(rows.row());
      if (!isWanted(key)) {
        break;
      }
      if (isNew.test(key)) {
        first.add(new Row(key, rows.row()));
      }
    } while (first.size() < capacity && rows.advance());
    read(page, first);
  }

  /** The rows of a page are in the order of arrival, so the best ones are at one of its ends. */
  private void offerArrived(MatchedPage page, Predicate<RecordKey> isNew, boolean isLatestFirst) {
    int[] rows = page.rows().toArray();
    int old = 0;
    while (old < rows.length && !isNew.test(page.key(rows[old]))) {
      old++;
    }
    matched += rows.length - old;
    List<Row> first = new ArrayList<>();
    for (int i = 0; i < Math.min(capacity, rows.length - old); i++) {
      int row = rows[isLatestFirst ? rows.length - 1 - i : old + i];
      RecordKey key = page.key(row);
      if (!isWanted(key)) {
        break;
      }
      first.add(new Row(key, row));
    }
    read(page, first);
  }

  private boolean isWanted(RecordKey key) {
    return !best.isFull() || order.compare(key, best.worst().key()) < 0;
  }

  /** Reads the rows in page order, which is cheapest for the columns. */
  private void read(MatchedPage page, List<Row> rows) {
    if (rows.isEmpty()) {
      return;
    }
    RecordReader reader = new RecordReader(page);
    long readBytes = 0;
    for (Row row : rows.stream().sorted(Comparator.comparingInt(Row::row)).toList()) {
      if (isWanted(row.key)) {
        FoundRecord record = reader.read(row.key, row.row);
        best.offer(record);
        readBytes += record.sizeBytes();
      }
      if (readBytes >= STEP_BYTES) {
        reserve();
        readBytes = 0;
      }
    }
    reserve();
  }

  /** Reserves the memory of the best records, and keeps only as many as fit {@link #bytesMax}. */
  private void reserve() {
    List<FoundRecord> records = best.inOrder();
    long sizeBytes = 0;
    for (int i = 0; i < records.size(); i++) {
      if (i > 0 && sizeBytes + records.get(i).sizeBytes() > bytesMax) {
        best = new TopRows<>(i, Comparator.comparing(FoundRecord::key, order));
        records.subList(0, i).forEach(best::offer);
        break;
      }
      sizeBytes += records.get(i).sizeBytes();
    }
    memory.growTo(sizeBytes);
  }

  /** The records, best first. */
  public List<FoundRecord> records() {
    return best.inOrder();
  }

  /** Number of matching records in the pages that a ranking {@link #byArrival} read. */
  public long matched() {
    return matched;
  }

  /** A row of the page that is being read. */
  private record Row(RecordKey key, int row) {}
}

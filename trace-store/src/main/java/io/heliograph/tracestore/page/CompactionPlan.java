package io.heliograph.tracestore.page;

import io.heliograph.base.encoding.Bytes;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.index.RowCounts;
import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.ColumnEntry;
import io.heliograph.storage.page.DecodeMeter;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.partition.maintenance.PageGroup;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Decides which spans of a sealed partition are merged into pages by service. See
 * docs/adr/0090-span-pages-by-service.md.
 *
 * <p>A flush writes seconds of spans, so a query for one service opens a page of every flush, and
 * mostly reads other services' spans there. Compaction takes a <i>segment</i> of many flushes, and
 * writes each of its {@link ServiceGroups} to full pages.
 *
 * <p>Example: 250 pages each have spans of all 38 services. A query for a service with 3 % of the
 * spans opens all 250. After compaction there are 130 pages, of which it opens 4.
 *
 * @param pageSpans the maximum spans of a new page
 */
public record CompactionPlan(int pageSpans) {

  /**
   * The size of a segment, in new pages. A quiet service's page covers the time of its segment, so
   * this bounds what a query for a short range reads beyond it.
   */
  private static final int SEGMENT_PAGES = 128;

  /** A page of one service stays if it has this fraction of a new page's spans. */
  private static final int LARGE_DIVISOR = 4;

  /** A page with more decoded bytes stays, because copying it would take much memory. */
  private static final long SOURCE_BYTES_MAX = 8L << 20;

  /** A page, and its number of spans by service. */
  private record Source(PageAddress page, Map<Bytes, Integer> spans) {}

  /** Returns the groups of a local partition; none if it is compacted already. */
  public List<PageGroup> of(PartitionReader partition) {
    Function<PageAddress, RowCounts> tallies = partition.pageTallies();
    List<PageAddress> pages = new ArrayList<>(partition.pages());
    pages.sort(
        Comparator.comparingLong((PageAddress page) -> page.summary().minLogOffset())
            .thenComparingLong(PageAddress::offset));
    long rows = partition.state().rows();
    long segments = Math.ceilDiv(rows, (long) SEGMENT_PAGES * pageSpans);
    List<PageGroup> groups = new ArrayList<>();
    List<Source> segment = new ArrayList<>();
    long segmentRows = 0;
    for (PageAddress page : pages) {
      source(partition, page, tallies.apply(page), segment);
      segmentRows += page.summary().rowCount();
      if (segmentRows * segments >= rows || page.equals(pages.getLast())) {
        groups.addAll(groups(segment));
        segment.clear();
        segmentRows = 0;
      }
    }
    return groups;
  }

  /** Adds a page to a segment, unless it stays as it is. */
  private void source(
      PartitionReader partition, PageAddress page, RowCounts tally, List<Source> segment) {
    Map<Bytes, Integer> spans = new HashMap<>();
    tally
        .rowsByKey()
        .forEach((key, count) ->
            spans.merge(ServiceTally.serviceBytes(key), Math.toIntExact(count), Integer::sum));
    int rowCount = page.summary().rowCount();
    if (tally.rowCount() == rowCount
        && (spans.size() > 1 || rowCount < pageSpans / LARGE_DIVISOR)
        && partition.open(page, DecodeMeter.NONE).columns().stream()
                .mapToLong(ColumnEntry::rawBytes)
                .sum()
            <= SOURCE_BYTES_MAX) {
      segment.add(new Source(page, spans));
    }
  }

  /** None unless they halve the pages that one query for each service would open. */
  private List<PageGroup> groups(List<Source> segment) {
    Map<Bytes, Integer> spans = new HashMap<>();
    segment.forEach(
        source -> source.spans.forEach((service, n) -> spans.merge(service, n, Integer::sum)));
    long openedBefore = segment.stream().mapToLong(source -> source.spans.size()).sum();
    long openedAfter = spans.values().stream().mapToLong(n -> Math.ceilDiv(n, pageSpans)).sum();
    if (segment.isEmpty() || 2 * openedAfter > openedBefore) {
      return List.of();
    }
    ServiceGroups services = ServiceGroups.of(spans, pageSpans);
    List<PageGroup> groups = new ArrayList<>();
    for (int number = 0; number < services.spanCounts().length; number++) {
      int group = number;
      Predicate<Bytes> isMember = service -> services.groupOf(service) == group;
      groups.add(new PageGroup(new ArrayList<>(), page -> rows(page, isMember)));
    }
    for (Source source : segment) {
      source.spans.keySet().stream()
          .map(services::groupOf)
          .distinct()
          .forEach(group -> groups.get(group).pages().add(source.page));
    }
    return List.copyOf(groups);
  }

  private static RowSet rows(PageReader columns, Predicate<Bytes> isMember) {
    SpanPage page = new SpanPage(columns);
    BytesColumn services = page.services();
    RowSet entries = RowSet.all(services.entryCount()).where(e -> isMember.test(services.entry(e)));
    return page.resources().in(services.in(entries));
  }
}

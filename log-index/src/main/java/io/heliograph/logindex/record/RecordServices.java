package io.heliograph.logindex.record;

import io.heliograph.base.encoding.Bytes;
import io.heliograph.storage.attribute.LevelItems;
import io.heliograph.storage.attribute.ValueRows;
import io.heliograph.storage.attribute.Values;
import io.heliograph.storage.count.ValueCounter;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.index.RowCounts;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.page.ValueGroups;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.usage.PageUsage;
import io.heliograph.wire.ResourceView;
import io.heliograph.wire.Slice;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntFunction;

/**
 * Counts log records by service, for the index and for usage reports. A key is the service name.
 */
public final class RecordServices {

  /** Longer names are sorted by their beginning, which bounds the memory for each. */
  static final int NAME_BYTES_MAX = 128;

  private RecordServices() {}

  /** The name by which a resource's service is sorted; empty if it has none. */
  static Bytes sortKey(ResourceView resource) {
    Slice name =
        resource.attributes().string(RecordPage.SERVICE_NAME.unsafeArray()).orElseGet(Slice::new);
    return Bytes.copyOf(name.array(), name.offset(), Math.min(name.length(), NAME_BYTES_MAX));
  }

  /** Counts the records of a page that are in a range. */
  public static RowCounts tally(PageReader page, TimeRange range, boolean isWhole) {
    RecordPage records = new RecordPage(page);
    RowSet rows = RowSet.all(records.rowCount());
    if (!isWhole) {
      range.retain(rows, records.orderTimes());
    }
    return of(records, rows);
  }

  /** The service of each record, named as in usage reports. */
  public static IntFunction<String> namesByRow(RecordPage page) {
    for (Values values : page.resolve(Field.intrinsic(RecordFields.SERVICE))) {
      if (values instanceof Values.Text names) {
        int[] first = names.rows().firstValues(names.count());
        return row ->
            first[row] == ValueRows.NOTHING
                ? PageUsage.UNKNOWN_SERVICE
                : names.column().at(first[row]).utf8();
      }
    }
    return _ -> PageUsage.UNKNOWN_SERVICE;
  }

  /** Groups the records of a page by service. Those without one are in the first group. */
  static ValueGroups groups(RecordPage page) {
    for (Values values : page.resolve(Field.intrinsic(RecordFields.SERVICE))) {
      if (values instanceof Values.Text names) {
        int[] services = names.column().entryCodes();
        int[] first = names.rows().firstValues(names.count());
        int[] groups = new int[page.rowCount()];
        Arrays.setAll(
            groups, row -> first[row] == ValueRows.NOTHING ? 0 : services[first[row]] + 1);
        return new ValueGroups(groups, names.column().entryCount() + 1);
      }
    }
    return new ValueGroups(new int[page.rowCount()], 1);
  }

  /** Counts all records of a page. */
  static RowCounts of(RecordPage page) {
    return of(page, RowSet.all(page.rowCount()));
  }

  private static RowCounts of(RecordPage page, RowSet rows) {
    Map<Bytes, Long> records = new HashMap<>();
    ValueCounter counter =
        new ValueCounter(
            ValueCounter.EntryFilter.ALL,
            (name, count) -> records.merge(name.bytes(), count, Long::sum));
    new RecordTally(
            page, LevelItems.ones(rows), (field, values, weights) -> counter.count(values, weights))
        .field(Field.intrinsic(RecordFields.SERVICE));
    return new RowCounts(rows.count(), records);
  }
}

package io.heliograph.logindex.pattern;

import io.heliograph.logindex.pattern.PatternSummary.Group;
import io.heliograph.logindex.record.RecordPage;
import io.heliograph.logindex.search.RecordKey;
import io.heliograph.storage.attribute.AttributeSubset;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.page.BytesDictionary;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.table.LongMap;
import io.heliograph.storage.table.LongNumbers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/** The group, template and key of each record of a page, without the page. Immutable. */
final class PagePatterns {

  /** The memory of a group besides its resource, here and in a summary. */
  private static final long GROUP_BYTES = 200;

  private static final int ROW_BYTES = 2 * Long.BYTES + 2 * Integer.BYTES;

  private final BytesDictionary templates = new BytesDictionary();
  private final List<Group> groups = new ArrayList<>();

  /** A cell is the number of a group, in the upper half, and that of a template. */
  private final long[] cells;

  private final int[] cellOfRow;
  private final long[] times;
  private final long[] offsets;
  private final int[] indexes;

  PagePatterns(RecordPage page) {
    times = page.orderTimes().toArray();
    offsets = new long[times.length];
    indexes = new int[times.length];
    page.positions(offsets, indexes);
    IntUnaryOperator templateOf = new PageTemplates(page, MessageExtent.WHOLE).into(templates);
    int[] groupOfRow = findGroups(page);
    LongNumbers numbers = new LongNumbers();
    cellOfRow = new int[times.length];
    for (int row = 0; row < times.length; row++) {
      cellOfRow[row] =
          numbers.number((long) groupOfRow[row] << Integer.SIZE | templateOf.applyAsInt(row));
    }
    cells = new long[numbers.size()];
    Arrays.setAll(cells, numbers::key);
  }

  private int[] findGroups(RecordPage page) {
    BytesDictionary distinct = new BytesDictionary();
    int[] resources =
        AttributeSubset.ofResources(
                page.attributes(Level.RESOURCE), SummaryFilter.RESOURCE_KEYS::contains)
            .stream()
            .mapToInt(distinct::add)
            .toArray();
    int[] resourceOfRow = page.resources().toInts();
    int[] severities = page.severities().toInts();
    LongNumbers numbers = new LongNumbers();
    int[] groupOfRow = new int[severities.length];
    for (int row = 0; row < groupOfRow.length; row++) {
      int resource = resources[resourceOfRow[row]];
      groupOfRow[row] = numbers.number((long) severities[row] << Integer.SIZE | resource);
      if (groupOfRow[row] == groups.size()) {
        groups.add(new Group(distinct.entry(resource), severities[row]));
      }
    }
    return groupOfRow;
  }

  long sizeBytes() {
    return (long) ROW_BYTES * times.length
        + (long) Long.BYTES * cells.length
        + groups.stream().mapToLong(group -> GROUP_BYTES + group.resource().length()).sum()
        + templates.data().length;
  }

  /** Counts some rows by cell first, so that the summary is searched once for each cell. */
  void addTo(RowSet rows, PatternSummary summary) {
    // A page can span 200 slices, so each numbers its few cells again to keep these arrays short.
    int[] members = rows.toArray();
    int[] counts = new int[Math.min(members.length, cells.length)];
    int[] firstRows = new int[counts.length];
    int[] lastRows = new int[counts.length];
    LongMap numbers = new LongMap(counts.length);
    for (int row : members) {
      var _ = numbers.putIfAbsent(cellOfRow[row], numbers.size());
      int cell = numbers.get(cellOfRow[row]);
      boolean isNew = counts[cell]++ == 0;
      firstRows[cell] = isNew || times[row] < times[firstRows[cell]] ? row : firstRows[cell];
      // Rows are in log order, which breaks ties.
      lastRows[cell] = isNew || times[row] >= times[lastRows[cell]] ? row : lastRows[cell];
    }
    @Nullable SummaryCounts[] ofGroups = new SummaryCounts[groups.size()];
    for (int row : members) {
      int cell = numbers.get(cellOfRow[row]);
      if (row == lastRows[cell]) {
        int group = (int) (cells[cellOfRow[row]] >>> Integer.SIZE);
        SummaryCounts ofGroup = ofGroups[group];
        if (ofGroup == null) {
          ofGroup = summary.counts(groups.get(group));
          ofGroups[group] = ofGroup;
        }
        int template = (int) cells[cellOfRow[row]];
        ofGroup.add(
            summary
                .templates()
                .add(templates.data(), templates.start(template), templates.length(template)),
            counts[cell],
            times[firstRows[cell]],
            new RecordKey(times[row], 0, offsets[row], indexes[row]));
      }
    }
    summary.limitMemory();
  }
}

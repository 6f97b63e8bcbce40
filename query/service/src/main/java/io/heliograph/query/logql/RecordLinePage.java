package io.heliograph.query.logql;

import io.heliograph.logindex.record.RecordPage;
import io.heliograph.logindex.record.TypedBodies;
import io.heliograph.logql.literal.TextPredicate;
import io.heliograph.logql.page.LabelColumn;
import io.heliograph.logql.page.LinePage;
import io.heliograph.logql.page.LinePosition;
import io.heliograph.logql.page.StoredLabels;
import io.heliograph.storage.aggregate.GroupNumbers;
import io.heliograph.storage.encoding.ByteOutput;
import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.RowSet;
import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A record page as a page of lines. Confined to one thread at a time. */
final class RecordLinePage implements LinePage {

  /** If less than this fraction of the rows is left, their lines are tested one by one. */
  private static final int SPARSE_DIVISOR = 4;

  private static final int NOT_A_STRING = -1;

  /** The caches and buffers that one worker reuses for all its pages. */
  static final class Decoders {
    private final RecordLabels labels = new RecordLabels();
    private final BodyText texts = new BodyText();
  }

  private final RecordPage page;
  private final int partition;
  private final Decoders decoders;
  private final LabelColumns columns;

  private long @Nullable [] times;
  private @Nullable StringBodies strings;

  /**
   * The bodies that are strings.
   *
   * @param entries the entry of each row in {@code column}, or {@link #NOT_A_STRING}
   */
  @SuppressWarnings("ArrayRecordComponent") // of a page being read, never compared
  private record StringBodies(BytesColumn column, int[] entries) {}

  /**
   * @param partition the log partition that the records came from
   */
  RecordLinePage(RecordPage page, int partition, Decoders decoders) {
    this.page = page;
    this.partition = partition;
    this.decoders = decoders;
    this.columns = new LabelColumns(page, decoders.labels);
  }

  @Override
  public long[] times() {
    if (times == null) {
      times = page.orderTimes().toArray();
    }
    return times;
  }

  @Override
  public LinePosition position(int row) {
    return new LinePosition(times()[row], partition, page.offset(row), page.index(row));
  }

  @Override
  public LabelColumn streamLabel(String name) {
    return columns.stream(name);
  }

  @Override
  public LabelColumn metadataLabel(String name) {
    return columns.metadata(name);
  }

  @Override
  public void splitByAllLabels(GroupNumbers groups) {
    columns.splitByAll(groups);
  }

  @Override
  public StoredLabels labels(int row) {
    return new StoredLabels(decoders.labels.stream(page, row), decoders.labels.own(page, row));
  }

  private StringBodies strings() {
    if (strings == null) {
      TypedBodies bodies = page.bodyTexts();
      int[] entries = bodies.column().entryCodes();
      if (entries.length < page.rowCount()) {
        int[] byRow = new int[page.rowCount()];
        Arrays.fill(byRow, NOT_A_STRING);
        for (int body = 0; body < entries.length; body++) {
          byRow[bodies.row(body)] = entries[body];
        }
        entries = byRow;
      }
      strings = new StringBodies(bodies.column(), entries);
    }
    return strings;
  }

  @Override
  public void readLine(int row, LineSink sink) {
    BytesColumn column = strings().column;
    int entry = strings().entries[row];
    if (entry == NOT_A_STRING) {
      ByteOutput line = decoders.texts.render(page, row);
      sink.line(line.array(), 0, line.length());
    } else {
      sink.line(column.dataOf(entry), column.start(entry), column.end(entry));
    }
  }

  @Override
  public int lineSizeBytes(int row) {
    int entry = strings().entries[row];
    return entry == NOT_A_STRING
        ? decoders.texts.render(page, row).length()
        : strings().column.length(entry);
  }

  @Override
  public RowSet matchingLines(
      RowSet among, TextPredicate lineTest, Function<BytesColumn, RowSet> columnTest) {
    BytesColumn column = strings().column;
    int[] entries = strings().entries;
    int[] rows = among.toArray();
    RowSet passing =
        rows.length < column.entryCount() / SPARSE_DIVISOR ? null : columnTest.apply(column);
    RowSet found = RowSet.none(among.size());
    for (int row : rows) {
      int entry = entries[row];
      boolean passes;
      if (entry == NOT_A_STRING) {
        ByteOutput line = decoders.texts.render(page, row);
        passes = lineTest.matches(line.array(), 0, line.length());
      } else if (passing == null) {
        passes = lineTest.matches(column.dataOf(entry), column.start(entry), column.end(entry));
      } else {
        passes = passing.contains(entry);
      }
      if (passes) {
        found.add(row);
      }
    }
    return found;
  }
}

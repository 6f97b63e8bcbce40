package io.heliograph.logql.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.logql.page.LabelColumn;
import io.heliograph.logql.page.LineAccumulator;
import io.heliograph.logql.page.LinePage;
import io.heliograph.logql.page.LinePosition;
import io.heliograph.logql.page.LineTest;
import io.heliograph.logql.page.StoredLabels;
import io.heliograph.storage.aggregate.GroupNumbers;
import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.ColumnKey;
import io.heliograph.storage.page.PageBuilder;
import io.heliograph.storage.page.PageOptions;
import io.heliograph.storage.page.RowCodes;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.TimeRange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Some lines of {@link MemoryLogs} as a page. */
final class MemoryPage implements LinePage {

  /** The stream label that pages have counts of. */
  private static final String COUNTED = "app";

  private final List<LogLine> lines;
  private final int[] indexes;

  /**
   * @param indexes the indexes of the page's lines in {@code all}, ascending
   */
  MemoryPage(List<LogLine> all, int[] indexes) {
    this.lines = IntStream.of(indexes).mapToObj(all::get).toList();
    this.indexes = indexes;
  }

  RowSet rowsIn(LogSource.Request request) {
    long[] times = times(RowSet.all(lines.size()));
    return RowSet.all(times.length)
        .where(
            row -> times[row] >= request.startUnixNanos() && times[row] < request.endUnixNanos());
  }

  void addTo(LineAccumulator<?> accumulator, LogSource.Request request) {
    RowSet rows = rowsIn(request);
    if (rows.isEmpty()) {
      return;
    }
    long first = lines.getFirst().unixNanos();
    if (rows.count() == lines.size()
        && streamLabel(COUNTED).isComplete()
        && accumulator.acceptsCounts(COUNTED, first, lines.getLast().unixNanos())) {
      Map<String, Long> counts = new HashMap<>();
      lines.forEach(line -> counts.merge(line.stream().get(COUNTED), 1L, Long::sum));
      accumulator.addCounts(COUNTED, counts, first);
    } else {
      var _ = accumulator.add(this, rows);
    }
  }

  @Override
  public long[] times(RowSet rows) {
    return IntStream.of(rows.toArray()).mapToLong(row -> lines.get(row).unixNanos()).toArray();
  }

  @Override
  public TimeRange timeBounds() {
    return TimeRange.closed(lines.getFirst().unixNanos(), lines.getLast().unixNanos());
  }

  @Override
  public LinePosition position(int row) {
    return new LinePosition(lines.get(row).unixNanos(), 0, indexes[row], 0);
  }

  @Override
  public LabelColumn streamLabel(String name) {
    return column(line -> line.stream().get(name));
  }

  @Override
  public LabelColumn metadataLabel(String name) {
    return column(line -> line.metadata().get(name));
  }

  @Override
  public void splitByAllLabels(GroupNumbers groups) {
    column(line -> line.stream() + " " + line.metadata()).split(groups);
  }

  private LabelColumn column(Function<LogLine, String> label) {
    List<String> values = lines.stream().map(label).toList();
    List<String> texts = Stream.concat(Stream.of(""), values.stream()).distinct().toList();
    return new LabelColumn(
        texts.size(),
        !values.contains(""),
        () -> RowCodes.of(values.stream().mapToInt(texts::indexOf).toArray()),
        texts::get);
  }

  @Override
  public StoredLabels labels(int row) {
    return new StoredLabels(lines.get(row).stream(), lines.get(row).metadata());
  }

  @Override
  public void readLine(int row, LineSink sink) {
    LogLine line = lines.get(row);
    sink.line(line.text(), line.offset(), line.offset() + line.length());
  }

  @Override
  public int lineSizeBytes(int row) {
    return lines.get(row).length();
  }

  /** Uses both forms of the test, and requires that they agree. */
  @Override
  public RowSet matchingLines(RowSet among, LineTest test) {
    RowSet found =
        among.where(row -> {
          LogLine line = lines.get(row);
          return test.line().matches(line.text(), line.offset(), line.offset() + line.length());
        });
    ColumnKey key = ColumnKey.intrinsic("line");
    try (PageBuilder builder = new PageBuilder(PageOptions.LIVE)) {
      lines.forEach(line -> builder.bytes(key).add(line.text(), line.offset(), line.length()));
      BytesColumn column = builder.snapshot().bytes(key);
      RowSet entries = test.column().apply(column);
      assertThat(among.where(row -> entries.contains(column.entryOf(row)))).isEqualTo(found);
    }
    return found;
  }
}

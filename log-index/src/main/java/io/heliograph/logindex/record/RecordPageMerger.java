package io.heliograph.logindex.record;

import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.partition.PageSink;
import io.heliograph.storage.partition.maintenance.PageMerger;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Packs some records of many pages into full pages of the same service sets, without loss. Confined
 * to one thread.
 */
public final class RecordPageMerger implements PageMerger {

  private final Supplier<RecordRows> builders = RecordRows.supplier();
  private final Map<Integer, RecordRows> byServiceSet = new TreeMap<>();
  private final int pageRows;
  private final long pageBytes;
  private final PageSink sink;

  /** The limits are those of {@link RecordRows#isFull}. */
  public RecordPageMerger(int pageRows, long pageBytes, PageSink sink) {
    this.pageRows = pageRows;
    this.pageBytes = pageBytes;
    this.sink = sink;
  }

  @Override
  public void add(PageReader columns, RowSet kept) {
    RecordPage page = new RecordPage(columns);
    RecordPageCopy copy = new RecordPageCopy(page);
    RecordRows rows = byServiceSet.computeIfAbsent(page.serviceSet(), this::newPage);
    for (int row : kept.toArray()) {
      // A page's records must be in log order. Earlier rewrites can make pages overlap.
      if (!rows.isInOrder(page.offset(row), page.index(row)) || rows.isFull(pageRows, pageBytes)) {
        flush(rows);
      }
      copy.add(row, rows);
    }
  }

  private RecordRows newPage(int serviceSet) {
    RecordRows rows = builders.get();
    rows.serviceSet(serviceSet);
    return rows;
  }

  @Override
  public void flush() {
    byServiceSet.values().forEach(this::flush);
  }

  private void flush(RecordRows rows) {
    rows.cut(sink);
    rows.clear();
  }

  @Override
  public void close() {
    byServiceSet.values().forEach(RecordRows::close);
  }
}

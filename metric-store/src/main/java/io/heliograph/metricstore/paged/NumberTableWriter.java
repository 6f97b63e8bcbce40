package io.heliograph.metricstore.paged;

import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.metricstore.codec.VectorEncoder;
import io.heliograph.wire.Longs;
import java.util.Arrays;
import java.util.function.ObjIntConsumer;

/** Writes a {@link NumberTable}. Confined to one thread. */
public final class NumberTableWriter extends TableWriter {

  private final VectorEncoder encoder;
  private final Longs[] columns;

  public NumberTableWriter(int columnCount, VectorEncoder encoder, Spill spill, int level) {
    super(spill, level);
    this.encoder = encoder;
    columns = new Longs[columnCount];
    Arrays.setAll(columns, _ -> new Longs());
  }

  /** Appends an entry, with one value for each column. */
  public void add(long... values) {
    for (int column = 0; column < columns.length; column++) {
      columns[column].add(values[column]);
    }
    if (openEntries() == NumberPage.ENTRIES) {
      closePage();
    }
  }

  @Override
  int openEntries() {
    return columns[0].size();
  }

  @Override
  void closePage() {
    ByteOutput page = new ByteOutput(1 << 10);
    if (!isAllZero()) {
      for (Longs column : columns) {
        encoder.encodeLongs(column.array(), 0, column.size(), page);
      }
    }
    addPage(page, NO_BYTES);
    for (Longs column : columns) {
      column.clear();
    }
  }

  private boolean isAllZero() {
    for (Longs column : columns) {
      for (int i = 0; i < column.size(); i++) {
        if (column.at(i) != 0) {
          return false;
        }
      }
    }
    return true;
  }

  /** Ends a table of ints, and visits its entries with their numbers. The array is reused. */
  public void forEach(ObjIntConsumer<int[]> visitor) {
    int[] values = new int[columns.length];
    int pages = finish();
    int entry = 0;
    for (int number = 0; number < pages; number++) {
      NumberPage page = read(number, (in, count) -> new NumberPage(in, count, values.length, 0));
      for (int end = Math.min(size(), entry + NumberPage.ENTRIES); entry < end; entry++) {
        for (int column = 0; column < values.length; column++) {
          values[column] = page.intAt(column, entry);
        }
        visitor.accept(values, entry);
      }
    }
  }
}

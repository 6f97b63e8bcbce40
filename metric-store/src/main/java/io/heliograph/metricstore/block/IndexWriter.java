package io.heliograph.metricstore.block;

import static java.util.Objects.requireNonNull;

import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.metricstore.block.IndexLayout.Bytes;
import io.heliograph.metricstore.block.IndexLayout.Numbers;
import io.heliograph.metricstore.codec.Effort;
import io.heliograph.metricstore.codec.VectorEncoder;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.paged.ByteTableWriter;
import io.heliograph.metricstore.paged.FrameSink;
import io.heliograph.metricstore.paged.NumberTableWriter;
import io.heliograph.metricstore.paged.Spill;
import io.heliograph.metricstore.paged.TableWriter;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Writes the tables of an {@link IndexLayout}. Confined to one thread. */
public final class IndexWriter {

  private final Map<Numbers, NumberTableWriter> numbers = new EnumMap<>(Numbers.class);
  private final Map<Bytes, ByteTableWriter> bytes = new EnumMap<>(Bytes.class);
  private final int[] partCounts = new int[PartKind.COUNT];
  private int numberCount;

  public IndexWriter(Spill spill, Effort effort) {
    int level = BlockLayout.level(effort);
    VectorEncoder encoder = new VectorEncoder(effort);
    for (Numbers table : Numbers.values()) {
      numbers.put(
          table,
          new NumberTableWriter(table.intColumns + table.longColumns, encoder, spill, level));
    }
    for (Bytes table : Bytes.values()) {
      bytes.put(table, new ByteTableWriter(table.isSearchable, spill, level));
    }
  }

  public NumberTableWriter table(Numbers table) {
    return requireNonNull(numbers.get(table));
  }

  public ByteTableWriter table(Bytes table) {
    return requireNonNull(bytes.get(table));
  }

  /** Appends the chunk of the next row. */
  public void addChunk(long page, long position, long count, long firstTime, long lastTime) {
    table(Numbers.CHUNKS).add(page, position, count, firstTime, lastTime - firstTime);
  }

  /** Appends the series number of an increment's next row. */
  public void addNumber(int number) {
    table(Numbers.NUMBERS).add(number);
    numberCount = Math.max(numberCount, number + 1);
  }

  /** Appends a part of a sealed block. Parts must be sorted by kind, and then by their bytes. */
  void addPart(PartKind kind, byte[] part) {
    table(Bytes.PARTS).addKey(part);
    partCounts[kind.index()]++;
  }

  /** Derives the lookups of rows, writes all tables, and returns the offset of their root. */
  public long finish(FrameSink file) {
    addRowsOfNumbers();
    ByteOutput root = new ByteOutput(128);
    for (int kind = 0; kind < PartKind.COUNT; kind++) {
      addRowsOfParts(kind);
      root.varint(partCounts[kind]);
    }
    List<TableWriter> tables = new ArrayList<>(numbers.values());
    tables.addAll(bytes.values());
    TableWriter.write(tables, file, root);
    return file.put(root.toByteArray());
  }

  private void addRowsOfNumbers() {
    int[] rows = new int[numberCount];
    table(Numbers.NUMBERS).forEach((number, row) -> rows[number[0]] = row + 1);
    addAll(Numbers.ROWS, rows, 0);
  }

  /** A counting sort of the rows by their part of one kind. */
  private void addRowsOfParts(int kind) {
    NumberTableWriter series = table(Numbers.SERIES);
    int[] positions = new int[partCounts[kind]];
    series.forEach((ordinals, _) -> positions[ordinals[kind]]++);
    int start = 0;
    for (int part = 0; part < positions.length; part++) {
      int count = positions[part];
      positions[part] = start;
      start += count;
    }
    int[] rows = new int[series.size()];
    series.forEach((ordinals, row) -> rows[positions[ordinals[kind]]++] = row);
    addAll(Numbers.PART_ENDS, positions, table(Numbers.PART_ROWS).size());
    addAll(Numbers.PART_ROWS, rows, 0);
  }

  private void addAll(Numbers table, int[] values, long base) {
    NumberTableWriter writer = table(table);
    for (int value : values) {
      writer.add(base + value);
    }
  }
}

package io.heliograph.metricstore.paged;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes the pages of a {@link PagedTable}. Confined to one thread.
 *
 * <p>Tables fill at the same time as each other and as the chunks of points. If their pages were
 * interleaved in the file, reading a table from an object store would take one request per page. So
 * the pages wait in a spill, and each table is copied to the file in one piece.
 */
public abstract sealed class TableWriter permits NumberTableWriter, ByteTableWriter {

  static final byte[] NO_BYTES = {};

  /** A closed page; {@code record} is its number in the spill. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Closed(int record, int entries, byte[] separator) {}

  private final Spill spill;
  private final int level;
  private final List<Closed> pages = new ArrayList<>();
  private int closedEntries;

  TableWriter(Spill spill, int level) {
    this.spill = spill;
    this.level = level;
  }

  /** The number of entries in the open page. */
  abstract int openEntries();

  /** Passes the open page, which has entries, to {@link #addPage}. */
  abstract void closePage();

  /** The number of entries so far. */
  public final int size() {
    return Math.addExact(closedEntries, openEntries());
  }

  /** Stores the open page. A page without bytes gets no frame. */
  final void addPage(ByteOutput page, byte[] separator) {
    int record = spill.add(page.length() == 0 ? NO_BYTES : CompressedFrames.compress(page, level));
    pages.add(new Closed(record, openEntries(), separator));
    closedEntries = size();
  }

  /** Ends the table, and returns its number of pages. */
  final int finish() {
    if (openEntries() > 0) {
      closePage();
    }
    return pages.size();
  }

  /** Reads a closed page back. */
  final <P> P read(int page, PagedTable.Decoder<P> decoder) {
    byte[] payload = spill.read(pages.get(page).record);
    byte[] raw = payload.length == 0 ? payload : CompressedFrames.decompress(payload);
    return decoder.decode(new ByteInput(raw), pages.get(page).entries);
  }

  /** Writes the tables' pages, then their directories, and appends their locations to a root. */
  public static void write(List<? extends TableWriter> tables, FrameSink file, ByteOutput root) {
    List<byte[]> directories = new ArrayList<>();
    for (TableWriter table : tables) {
      directories.add(table.writePages(file));
    }
    for (int i = 0; i < tables.size(); i++) {
      byte[] directory = directories.get(i);
      root.varint(tables.get(i).size());
      root.varint(tables.get(i).finish());
      root.varint(directory.length == 0 ? 0 : file.put(directory));
    }
  }

  private byte[] writePages(FrameSink file) {
    ByteOutput directory = new ByteOutput(Long.BYTES * finish());
    long previous = 0;
    for (Closed page : pages) {
      byte[] payload = spill.read(page.record);
      long offset = payload.length == 0 ? previous : file.put(payload);
      directory.varint(offset - previous);
      directory.varint(page.entries);
      directory.byteString(page.separator);
      previous = offset;
    }
    return directory.toByteArray();
  }
}

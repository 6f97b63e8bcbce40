package io.heliograph.storage.sample;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CheckedFile;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.ReadableFile;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.page.DecodeMeter;
import io.heliograph.storage.page.EncodedPage;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.sample.Selection.Chosen;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.function.Function;

/**
 * The file of a run: a header, a list of pages, the omitted units, and the pages. Reads throw
 * {@link io.heliograph.base.file.StorageException}. Thread-safe.
 */
final class RunFile implements AutoCloseable {

  private static final CheckedFile SECTION = new CheckedFile("HGSA", 1);
  private static final int HEADER = 0;
  private static final int PAGES = 1;
  private static final int OMITTED = 2;
  private static final int SECTIONS = 3;

  private static final int PAGE_ROWS = 8_192;
  private static final long PAGE_BYTES = 8L << 20;

  private static final Comparator<Sampler.Row> BY_KEY =
      Comparator.comparingLong(Sampler.Row::keyHigh).thenComparingLong(Sampler.Row::keyLow);

  /**
   * @param boosts one per row
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Page(long offset, int length, PageSummary summary, byte[] boosts) {}

  private final ReadableFile file;

  RunFile(Path path) throws IOException {
    // Not mapped: a query reads a few columns once.
    this.file = ReadableFile.openGrowing(path);
  }

  /**
   * Returns the bytes of a file.
   *
   * @param omitted ascending
   */
  static ByteBuffer encode(Sampler sampler, ByteOutput header, List<Chosen> rows, long[] omitted) {
    ByteOutput list = new ByteOutput(1 << 10);
    ByteOutput pages = new ByteOutput(1 << 16);
    for (List<Chosen> page : divide(rows)) {
      int start = pages.length();
      sampler.write(
          page.stream().map(Chosen::row).toList(),
          bytes -> {
            int length = bytes.remaining();
            bytes.get(pages.reserve(length), start, length);
            pages.advance(length);
          });
      describe(page, pages.length() - start, list);
    }
    ByteOutput units = new ByteOutput(1 << 10);
    units.varint(omitted.length);
    for (int i = 0; i < omitted.length; i++) {
      units.varint(omitted[i] - (i == 0 ? 0 : omitted[i - 1]));
    }
    List<byte[]> sections = List.of(header, list, units).stream().map(SECTION::encode).toList();
    ByteOutput out = new ByteOutput(pages.length());
    sections.forEach(section -> out.u32(section.length));
    sections.forEach(out::bytes);
    out.bytes(pages);
    return ByteBuffer.wrap(out.array(), 0, out.length());
  }

  /** Sorts rows into pages. Only the size limit divides the rows of one key. */
  private static List<List<Chosen>> divide(List<Chosen> unsorted) {
    List<Chosen> rows = new ArrayList<>(unsorted);
    rows.sort(
        Comparator.comparing(Chosen::row, BY_KEY.thenComparingLong(Sampler.Row::timeUnixNanos)));
    int pageRows = Math.ceilDiv(rows.size(), Math.max(1, rows.size() / PAGE_ROWS));
    List<List<Chosen>> pages = new ArrayList<>();
    int from = 0;
    long sizeBytes = 0;
    for (int to = 1; to <= rows.size(); to++) {
      Sampler.Row last = rows.get(to - 1).row();
      sizeBytes += last.item().length;
      if (to == rows.size()
          || sizeBytes >= PAGE_BYTES
          || (to - from >= pageRows && BY_KEY.compare(last, rows.get(to).row()) != 0)) {
        pages.add(rows.subList(from, to));
        from = to;
        sizeBytes = 0;
      }
    }
    return pages;
  }

  private static void describe(List<Chosen> page, int length, ByteOutput out) {
    LongSummaryStatistics times =
        page.stream().mapToLong(each -> each.row().timeUnixNanos()).summaryStatistics();
    LongSummaryStatistics offsets =
        page.stream().mapToLong(each -> each.row().logOffset()).summaryStatistics();
    out.varint(length);
    out.varint(page.size());
    out.u64(times.getMin());
    out.u64(times.getMax());
    out.varint(offsets.getMin());
    out.varint(offsets.getMax());
    page.forEach(each -> out.u8(each.boost()));
  }

  <T> T header(Function<ByteInput, T> decoder) {
    return section(HEADER, decoder);
  }

  List<Page> pages() {
    return section(
        PAGES,
        in -> {
          List<Page> pages = new ArrayList<>();
          long offset = start(SECTIONS);
          while (in.remaining() > 0) {
            int length = in.size();
            PageSummary rows =
                new PageSummary(in.size(), in.u64(), in.u64(), in.varint(), in.varint(), List.of());
            pages.add(new Page(offset, length, rows, in.bytes(rows.rowCount())));
            offset += length;
          }
          if (offset != file.sizeBytes()) {
            throw new CorruptFileException(file.path(), offset, "wrong length of a sample");
          }
          return pages;
        });
  }

  /** See {@link Selection#omitted}. */
  long[] omitted() {
    return section(
        OMITTED,
        in -> {
          long[] units = new long[in.count()];
          Arrays.setAll(units, i -> in.varint() + (i == 0 ? 0 : units[i - 1]));
          return units;
        });
  }

  PageReader open(Page page, DecodeMeter meter) {
    return EncodedPage.open(file, page.offset(), page.length(), meter);
  }

  Path path() {
    return file.path();
  }

  private <T> T section(int number, Function<ByteInput, T> decoder) {
    long from = start(number);
    return SECTION.decode(file.path(), file.read(from, start(number + 1) - from), decoder);
  }

  private long start(int section) {
    long start = SECTIONS * Integer.BYTES;
    ByteInput lengths = new ByteInput(file.read(0, start));
    for (int i = 0; i < section; i++) {
      start += Integer.toUnsignedLong(lengths.u32());
    }
    return start;
  }

  @Override
  public void close() {
    file.close();
  }
}

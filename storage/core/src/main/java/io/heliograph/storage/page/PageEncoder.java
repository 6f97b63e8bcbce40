package io.heliograph.storage.page;

import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.Checksum;
import io.heliograph.storage.page.codec.ColumnEncoding;
import io.heliograph.storage.page.codec.SectionLayout;
import io.heliograph.storage.page.codec.SectionWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.zip.CRC32C;

/** Writes columns as the bytes of a page. Confined to the thread of its page builders. */
public final class PageEncoder implements AutoCloseable {

  private static final int SMALL_COLUMN_BYTES = 2_048;

  /** The buffers of a larger page are not kept for the next one. */
  private static final int KEPT_BYTES_MAX = 4 << 20;

  /** A column in the payload of the sections. */
  private record Encoded(ColumnBuilder column, ColumnEncoding encoding, int start, int length) {
    boolean isSmallAndOftenRead() {
      return column.isOftenRead() && length <= SMALL_COLUMN_BYTES;
    }
  }

  private final SectionWriter sections;
  private final ByteOutput directory = new ByteOutput(1024);
  private ByteOutput page = new ByteOutput(1024);

  public PageEncoder(PageOptions options) {
    this.sections = new SectionWriter(options.zstdLevel());
  }

  ByteBuffer encode(Collection<ColumnBuilder> columns, int rowCount) {
    sections.clear();
    directory.clear();
    List<Encoded> encoded = new ArrayList<>(columns.size());
    for (ColumnBuilder column : columns) {
      if (column.count() > 0) {
        int start = sections.payload().length();
        sections.beginColumn(column.isOftenRead(), rowCount);
        ColumnEncoding encoding = column.encode(sections);
        encoded.add(new Encoded(column, encoding, start, sections.payload().length() - start));
      }
    }
    // A reader's first read includes the first few kilobytes, and then needs no other for these.
    encoded.sort(Comparator.comparing((Encoded one) -> !one.isSmallAndOftenRead()));
    encoded.forEach(one -> addEntry(one.column, one.encoding, one.start, one.length));
    page.clear();
    boolean shares =
        encoded.stream().anyMatch(one -> one.column.key().family() == ColumnKey.SHARED);
    writeHead(shares ? PageLayout.VERSION : PageLayout.UNSHARED_VERSION, rowCount, encoded.size());
    encoded.forEach(one -> page.bytes(sections.payload().array(), one.start, one.length));
    ByteBuffer bytes = ByteBuffer.wrap(page.array(), 0, page.length()).asReadOnlyBuffer();
    if (page.length() > KEPT_BYTES_MAX) {
      sections.release();
      page = new ByteOutput(1024);
    }
    return bytes;
  }

  private void addEntry(ColumnBuilder column, ColumnEncoding encoding, int start, int length) {
    ColumnKey key = column.key();
    directory.varint(key.family());
    directory.varint(key.name().length());
    directory.bytes(key.name().unsafeArray(), 0, key.name().length());
    directory.u8(column.kind().code());
    directory.u8(encoding.code());
    directory.varint(column.count());
    directory.varint(length);
    directory.varint(column.sizeBytes());
    directory.varint(encoding.distinctCount());
    directory.zigzag(encoding.min());
    directory.varint(encoding.max() - encoding.min());
    directory.u32(Checksum.of(sections.payload().array(), start, length));
  }

  private void writeHead(int version, int rowCount, int columnCount) {
    byte[] stored = directory.array();
    int storedLength = directory.length();
    int codec = SectionLayout.SECTION_RAW;
    byte[] compressed = sections.compressDirectory(directory);
    if (compressed.length > 0) {
      codec = SectionLayout.SECTION_ZSTD;
      stored = compressed;
      storedLength = compressed.length;
    }
    page.u32(PageLayout.MAGIC);
    page.u8(version);
    page.u8(codec);
    page.u8(0);
    page.u8(0);
    page.u32(rowCount);
    page.u32(columnCount);
    page.u32(storedLength);
    page.u32(directory.length());
    CRC32C crc = new CRC32C();
    crc.update(page.array(), 0, PageLayout.CRC_OFFSET);
    crc.update(stored, 0, storedLength);
    page.u32((int) crc.getValue());
    page.bytes(stored, 0, storedLength);
  }

  @Override
  public void close() {
    sections.close();
  }
}

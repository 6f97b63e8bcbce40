package io.heliograph.storage.page.codec;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdCompressCtx;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.Growth;
import java.util.Arrays;

/**
 * Writes the sections of columns, compressing each if that saves enough space. Confined to the
 * thread of its page builder.
 */
public final class SectionWriter implements AutoCloseable {

  /** Shorter sections are not worth compressing. */
  private static final int MIN_COMPRESSED = 48;

  private ByteOutput payload = new ByteOutput(1024);
  private ByteOutput body = new ByteOutput(1024);
  private final IntegerCodec integers = new IntegerCodec();
  private final ZstdCompressCtx zstd = new ZstdCompressCtx();
  private long[] scratch = new long[256];
  private int savedBytesMin;
  private boolean isOftenRead;

  public SectionWriter(int zstdLevel) {
    zstd.setLevel(zstdLevel).setChecksum(false);
  }

  /** The bytes written since {@link #clear()}. */
  public ByteOutput payload() {
    return payload;
  }

  public void clear() {
    payload.clear();
  }

  /** Clears the sections, and frees the buffers. */
  public void release() {
    payload = new ByteOutput(1024);
    body = new ByteOutput(1024);
    scratch = new long[256];
  }

  /** See {@link io.heliograph.storage.page.ColumnBuilder#markOftenRead}. */
  public void beginColumn(boolean oftenRead, int pageRows) {
    isOftenRead = oftenRead;
    savedBytesMin = oftenRead ? pageRows / Byte.SIZE : 0;
  }

  /** An empty buffer to build a section's content in. */
  public ByteOutput body() {
    body.clear();
    return body;
  }

  /** A scratch array for numbers that are about to be encoded. */
  public long[] scratch(int count) {
    if (scratch.length < count) {
      scratch = new long[Growth.size(scratch.length, count)];
    }
    return scratch;
  }

  public void integers(long[] values, int count) {
    ByteOutput out = body();
    integers.encode(values, count, out);
    section(out);
  }

  void section(ByteOutput content) {
    section(content.array(), 0, content.length());
  }

  /** Writes a section in independently compressed parts, for readers that need little of it. */
  public void sectionInParts(byte[] source, int offset, int length) {
    sectionInParts(source, offset, length, SectionLayout.PART_LENGTH);
  }

  /** The same, with parts of the given length. */
  public void sectionInParts(byte[] source, int offset, int length, int partLength) {
    if (length <= partLength) {
      section(source, offset, length);
      return;
    }
    payload.u8(SectionLayout.SECTION_PARTS);
    payload.varint(length);
    payload.varint(partLength);
    for (int at = 0; at < length; at += partLength) {
      section(source, offset + at, Math.min(partLength, length - at));
    }
  }

  void section(byte[] source, int offset, int length) {
    if (length >= MIN_COMPRESSED && tryWriteCompressed(source, offset, length)) {
      return;
    }
    payload.u8(SectionLayout.SECTION_RAW);
    payload.varint(length);
    payload.bytes(source, offset, length);
  }

  /*
   * Compresses to just after the longest possible header, then moves the bytes to close the gap.
   */
  private boolean tryWriteCompressed(byte[] source, int offset, int length) {
    int limit = length - Math.max(savedBytesMin, length / (isOftenRead ? 2 : 10));
    if (limit <= 0) {
      return false;
    }
    int gap = 1 + 2 * 5;
    int bound = Math.toIntExact(Zstd.compressBound(length));
    byte[] target = payload.reserve(gap + bound);
    int start = payload.length() + gap;
    int stored = zstd.compressByteArray(target, start, bound, source, offset, length);
    if (stored >= limit) {
      return false;
    }
    payload.u8(SectionLayout.SECTION_ZSTD);
    payload.varint(length);
    payload.varint(stored);
    System.arraycopy(target, start, target, payload.length(), stored);
    payload.advance(stored);
    return true;
  }

  /**
   * The compressed directory, or an empty array if compression saves too little. Every query reads
   * it, so the saving must also be 1 % of the columns.
   */
  public byte[] compressDirectory(ByteOutput directory) {
    byte[] target = new byte[(int) Zstd.compressBound(directory.length())];
    int stored =
        zstd.compressByteArray(target, 0, target.length, directory.array(), 0, directory.length());
    return directory.length() - stored > Math.max(directory.length() / 10, payload.length() / 100)
        ? Arrays.copyOf(target, stored)
        : new byte[0];
  }

  @Override
  public void close() {
    zstd.close();
  }
}

package io.heliograph.storage.page;

/**
 * The layout of a page; see docs/format/page-file.md for a diagram.
 *
 * <pre>
 *  header, 28 bytes   u32 magic, u8 version, u8 directory codec, u16 0,
 *                     u32 rows, u32 columns, u32 directory stored, u32 directory raw, u32 crc32c
 *  directory          one entry for each column
 *  columns            in the order of the directory, without gaps
 * </pre>
 *
 * The checksum in the header covers the header before it and the stored directory; each directory
 * entry holds the checksum of its column.
 */
final class PageLayout {

  /** "HPG1" read as little-endian. */
  static final int MAGIC = 0x31475048;

  /** Each version has only added features, so any earlier page is also a valid current one. */
  static final int VERSION = 3;

  /**
   * The version of a page without {@linkplain ColumnKey#SHARED shared} columns. During an upgrade,
   * shards copy span pages to front servers that would reject {@link #VERSION}.
   */
  static final int UNSHARED_VERSION = 2;

  static final int HEADER_LENGTH = 28;
  static final int CRC_OFFSET = 24;

  /** The maximum values per column, so that a corrupt count cannot cause a huge allocation. */
  static final int VALUES_MAX = 1 << 26;

  private PageLayout() {}
}

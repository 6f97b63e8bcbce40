package io.heliograph.metricstore.block;

import io.heliograph.metricstore.codec.Effort;

/**
 * The layout of a block file: header, pages, index, exemplar index, footer.
 *
 * <pre>
 *   header   u32 magic "HGMB" | u16 version | u16 kind | u64 sequence
 *   page*    u32 length | u32 crc32c of the payload | payload
 *   index    frames like those of pages; see IndexLayout
 *   footer   see the constants
 * </pre>
 */
public final class BlockLayout {

  public static final int MAGIC = 0x424D4748;
  public static final int VERSION = 4;

  /** A {@link BlockStub} has this value in place of the version. */
  static final int STUB_MARK = 3;

  public static final int HEADER_BYTES = 16;
  public static final int HEADER_VERSION = 4;
  static final int HEADER_KIND = 6;
  static final int HEADER_SEQUENCE = 8;

  static final int FRAME_HEADER_BYTES = 8;

  /** A page is closed when its payload reaches this size. */
  static final int PAGE_TARGET_BYTES = 32 << 10;

  /** Maximum frame length, so that a corrupt length cannot cause a huge allocation. */
  static final int FRAME_BYTES_MAX = 1 << 30;

  /** The Zstandard level of short-lived data. */
  static final int FAST_LEVEL = 1;

  private static final int FULL_LEVEL = 6;

  static final int SECTION_COUNT = 5;

  static final int FOOTER_LEAST_TIME = 0;
  static final int FOOTER_GREATEST_TIME = 8;
  static final int FOOTER_POINT_COUNT = 16;
  static final int FOOTER_SERIES_COUNT = 24;
  static final int FOOTER_EXEMPLAR_COUNT = 28;

  /** Per section: u64 offset of its frame. */
  public static final int FOOTER_SECTIONS = 32;

  public static final int FOOTER_CRC = FOOTER_SECTIONS + SECTION_COUNT * 8;
  static final int FOOTER_MAGIC = FOOTER_CRC + 4;
  public static final int FOOTER_BYTES = FOOTER_MAGIC + 4;

  private BlockLayout() {}

  /** The Zstandard level for an effort. */
  static int level(Effort effort) {
    return effort == Effort.FAST ? FAST_LEVEL : FULL_LEVEL;
  }

  /** The offsets in the footer. Unused ones are 0. */
  public enum Section {
    /** The end of the pages. */
    INDEX(0),
    /** The root of the {@link IndexLayout}. */
    ROOT(1),
    /** One row per exemplar. */
    EXEMPLARS(4);

    private final int index;

    Section(int index) {
      this.index = index;
    }

    public int index() {
      return index;
    }
  }
}

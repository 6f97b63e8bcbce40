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
final class BlockLayout {

  static final int MAGIC = 0x424D4748;
  static final int VERSION = 4;

  /** The version with an {@link UnpagedIndex}, which is still read. */
  static final int UNPAGED_VERSION = 2;

  /** The version of a {@link BlockStub}. Releases without stub support reject it. */
  static final int STUB_VERSION = 3;

  static final int HEADER_BYTES = 16;
  static final int HEADER_VERSION = 4;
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
  static final int FOOTER_SECTIONS = 32;

  static final int FOOTER_CRC = FOOTER_SECTIONS + SECTION_COUNT * 8;
  static final int FOOTER_MAGIC = FOOTER_CRC + 4;
  static final int FOOTER_BYTES = FOOTER_MAGIC + 4;

  private BlockLayout() {}

  /** The Zstandard level for an effort. */
  static int level(Effort effort) {
    return effort == Effort.FAST ? FAST_LEVEL : FULL_LEVEL;
  }

  /** The offsets in the footer. Unused ones are 0. */
  enum Section {
    /** The end of the pages, in all versions. */
    INDEX(0),
    /** The root of the {@link IndexLayout}. */
    ROOT(1),
    /** Version 2: the parts; in an increment, only the new parts and new series. */
    PARTS(0),
    /** Version 2: one row per series. */
    SERIES(1),
    /** Version 2: the terms of parts; empty in an increment. */
    TERMS(2),
    /** Version 2: the locations of pages and time columns. */
    PAGES(3),
    /** One row per exemplar. */
    EXEMPLARS(4);

    private final int index;

    Section(int index) {
      this.index = index;
    }

    int index() {
      return index;
    }
  }
}

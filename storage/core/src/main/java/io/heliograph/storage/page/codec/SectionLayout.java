package io.heliograph.storage.page.codec;

/**
 * The first byte of a section, which says how it is stored; docs/format/page-file.md has the rest.
 */
public final class SectionLayout {

  public static final int SECTION_RAW = 0;
  public static final int SECTION_ZSTD = 1;
  static final int SECTION_PARTS = 3;

  /**
   * The length of a section's parts: it trades the cost of reading one entry against compression.
   */
  static final int PART_LENGTH = 128 << 10;

  private SectionLayout() {}
}

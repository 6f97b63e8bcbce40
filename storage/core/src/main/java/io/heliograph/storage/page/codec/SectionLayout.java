package io.heliograph.storage.page.codec;

/**
 * Codes for the first byte of a section, which identifies its encoding. See
 * docs/format/page-file.md.
 */
public final class SectionLayout {

  public static final int SECTION_RAW = 0;
  public static final int SECTION_ZSTD = 1;
  static final int SECTION_PARTS = 3;

  /**
   * The length of a section's parts: it trades the cost of reading one entry against compression.
   */
  public static final int PART_LENGTH = 128 << 10;

  private SectionLayout() {}
}

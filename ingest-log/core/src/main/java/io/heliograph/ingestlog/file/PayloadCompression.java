package io.heliograph.ingestlog.file;

/** How payloads are stored. The setting applies to new frames; readers support all formats. */
public enum PayloadCompression {
  /** Uncompressed. */
  NONE,
  /**
   * Zstandard at a fast level, for payloads of at least 4 KiB that shrink by at least an eighth.
   */
  ZSTD,

  /**
   * As {@link #NONE} while the disk has bandwidth and space to spare, otherwise as {@link #ZSTD}.
   * Remote write is always compressed.
   */
  ADAPTIVE
}

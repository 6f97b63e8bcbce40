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
   * As {@link #ZSTD}, except for payloads below 32 KiB while the disk keeps up and has ample space.
   * They cost the most CPU per byte and shrink the least.
   */
  ADAPTIVE
}

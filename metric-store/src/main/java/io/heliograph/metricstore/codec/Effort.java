package io.heliograph.metricstore.codec;

/** The effort that an encoder spends on finding the smallest encoding. Decoding is unaffected. */
public enum Effort {
  /** For blocks that are merged within hours: cheap tests only. */
  FAST,
  /** For long-lived blocks: tries every scheme. */
  FULL
}

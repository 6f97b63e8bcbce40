package io.heliograph.metricstore.block;

import io.heliograph.base.encoding.CorruptBytesException;

/** The kind of a block file, which determines its dependencies. The code is stored on disk. */
public enum BlockKind {
  /** Depends on its generation, whose increments together define the series. */
  INCREMENT(0),
  /** Self-contained. */
  SEALED(1);

  private final int code;

  BlockKind(int code) {
    this.code = code;
  }

  public int code() {
    return code;
  }

  public static BlockKind of(int code) {
    return switch (code) {
      case 0 -> INCREMENT;
      case 1 -> SEALED;
      default ->
          throw new CorruptBytesException("unknown block kind: " + code + " (expected: 0 or 1)");
    };
  }
}

package io.heliograph.base.inventory;

import java.nio.file.Path;

/**
 * A file or directory that should exist. Immutable.
 *
 * @param revision the lowest revision that it may have
 * @param endOffset the log offset after the last frame that it reflects
 */
public record Entry(Path path, Role role, Revision revision, long endOffset, Content content) {

  /** What the absence of a file means. */
  public enum Role {
    /** The store runs without it, and the affected queries are incomplete. */
    DATA,
    /** The store cannot interpret its other files without it, and does not open. */
    MANIFEST,
    /** Data whose loss an operator has accepted. Queries still warn. */
    LOST,
    /** Data that the store could not open the last time, although its probe passes. */
    CORRUPT
  }

  public static Entry data(Path path, Revision revision, long endOffset, Content content) {
    return new Entry(path, Role.DATA, revision, endOffset, content);
  }

  /**
   * @param logUnixNanos the log's time at the end offset; 0 if unknown
   */
  public static Entry manifest(Path path, Revision revision, long endOffset, long logUnixNanos) {
    Content time = new Content("", 0, 0, logUnixNanos, "", 0);
    return new Entry(path, Role.MANIFEST, revision, endOffset, time);
  }

  Entry as(Role other, Path place) {
    return new Entry(place, other, revision, endOffset, content);
  }
}

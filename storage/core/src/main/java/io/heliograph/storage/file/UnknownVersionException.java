package io.heliograph.storage.file;

import java.nio.file.Path;

/**
 * A file of a format version that this program does not know, because another version of the
 * program wrote it. It is not damaged: nothing may be done to it, and what holds it can't be
 * opened.
 */
public final class UnknownVersionException extends StorageException {

  private static final long serialVersionUID = 1L;

  private UnknownVersionException(Path file, long version, String expected) {
    super("format version of " + file + ": " + version + " (expected: " + expected + ")");
  }

  /**
   * Files that a library reads and does not know.
   *
   * @param cause whose message says which version was found and which were expected
   */
  public UnknownVersionException(Path file, Exception cause) {
    super("format version of " + file + ": " + cause.getMessage(), cause);
  }

  /** Throws unless the version that a file says it has is the expected one. */
  public static void check(Path file, long version, long expected) {
    if (version != expected) {
      throw new UnknownVersionException(file, version, String.valueOf(expected));
    }
  }

  /** The same for a file of which the program reads older versions, too. */
  public static void check(Path file, long version, long oldest, long newest) {
    if (version < oldest || version > newest) {
      throw new UnknownVersionException(file, version, oldest + " to " + newest);
    }
  }
}

package io.heliograph.base.file;

import java.nio.file.Path;

/**
 * Thrown for a file with an unknown format version, written by another version of the program. The
 * file is not corrupt and must not be modified, and its store cannot be opened.
 */
public final class UnknownVersionException extends StorageException {

  private static final long serialVersionUID = 1L;

  private UnknownVersionException(Path file, long version, String expected) {
    super(
        "unsupported format version of " + file + ": " + version + " (expected: " + expected + ")");
  }

  /**
   * Wraps a library's version error.
   *
   * @param cause an exception whose message gives the actual and expected versions
   */
  public UnknownVersionException(Path file, Exception cause) {
    super("unsupported format version of " + file + ": " + cause.getMessage(), cause);
  }

  /** Throws unless a file's format version is the expected one. */
  public static void check(Path file, long version, long expected) {
    if (version != expected) {
      throw new UnknownVersionException(file, version, String.valueOf(expected));
    }
  }

  /**
   * Throws if a file's format version is above the current one. It is for a format whose versions
   * only add features, so that each earlier file is also a valid current one.
   */
  public static void checkNotNewer(Path file, long version, long current) {
    if (version < 1 || version > current) {
      throw new UnknownVersionException(file, version, "1 to " + current);
    }
  }
}

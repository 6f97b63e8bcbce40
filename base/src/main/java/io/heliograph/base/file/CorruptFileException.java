package io.heliograph.base.file;

import java.nio.file.Path;

/** Thrown when a file's content is corrupt. The message names the file and the offset. */
public final class CorruptFileException extends StorageException {

  private static final long serialVersionUID = 1L;

  private final String path;

  /**
   * @param path the corrupt file
   * @param offset the byte offset at which the corruption was detected
   * @param detail the actual and expected values, in the form {@code what: value (expected: ...)}
   */
  public CorruptFileException(Path path, long offset, String detail) {
    super("corrupt file " + path + " at offset " + offset + ": " + detail);
    this.path = path.toString();
  }

  /**
   * Wraps a decoding failure.
   *
   * @param cause an exception whose message describes the corruption
   */
  public CorruptFileException(Path path, long offset, Exception cause) {
    super("corrupt file " + path + " at offset " + offset + ": " + cause.getMessage(), cause);
    this.path = path.toString();
  }

  private CorruptFileException(String message, Path path, Exception cause) {
    super(message, cause);
    this.path = path.toString();
  }

  /**
   * Creates an exception for remote data that could not be fetched. Queries skip such data as they
   * skip corrupt data.
   *
   * @param cause an exception whose message names the data and the reason
   */
  public static CorruptFileException unread(Path path, Exception cause) {
    return new CorruptFileException(String.valueOf(cause.getMessage()), path, cause);
  }

  public String path() {
    return path;
  }
}

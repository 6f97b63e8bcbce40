package io.heliograph.upgrade;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Brings one kind of file from any earlier version to the current one. */
public interface Conversion {

  /**
   * Lists what is still in an earlier format, and changes nothing. It runs at each start, so it
   * should read only headers. It skips a corrupt file, which the store then reports.
   */
  List<Step> find(Path dataDirectory) throws IOException;

  /**
   * Replaces one file or directory atomically. After a kill, it is either old or new.
   *
   * @param sizeBytes an upper bound of the replacement's size, for the check of the free space
   */
  record Step(Path target, long sizeBytes, Writer writer) {}

  /** Writes the replacement of a target, and leaves the target unchanged. */
  @FunctionalInterface
  interface Writer {

    /** Creates the file or directory. The caller makes it durable. */
    void write(Path replacement) throws IOException;
  }
}

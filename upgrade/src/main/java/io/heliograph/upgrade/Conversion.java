package io.heliograph.upgrade;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Brings one kind of file from any earlier version to the current one. */
public interface Conversion {

  /**
   * Lists what is still in an earlier format, and changes nothing. It runs at each start, so it
   * should read only headers. It skips a missing or corrupt file, and one of an unknown version,
   * which the store then reports.
   *
   * <p>All conversions list their steps before the first step runs. The steps then run in order.
   * After a kill, this method must list the remaining ones.
   */
  List<Step> find(Path dataDirectory) throws IOException;

  /**
   * Replaces one file or directory atomically. After a kill, it is either old or new. If an
   * inventory lists the target, the replacement must have the same revision.
   *
   * @param target need not exist, but its directory must
   * @param sizeBytes an upper bound of the replacement's size, for the check of the free space
   */
  record Step(Path target, long sizeBytes, Writer writer) {

    /** Deletes a file or directory, such as one that its store rebuilds. */
    public static Step deleting(Path target) {
      return new Step(target, 0, _ -> {});
    }

    /** Replaces a file with its converted content. */
    public static Step copying(Path target, long sizeBytes, FileConversion conversion) {
      return new Step(target, sizeBytes, replacement -> conversion.copy(target, replacement));
    }
  }

  /** Writes the replacement of a target, and leaves the target unchanged. */
  @FunctionalInterface
  interface Writer {

    /**
     * Creates the file or directory. The caller makes it durable. If nothing is created, the target
     * is deleted.
     *
     * @throws io.heliograph.base.file.CorruptFileException if the target is corrupt. It is then
     *     moved to {@code replaced/}, and its store finds it missing
     */
    void write(Path replacement) throws IOException;
  }
}

package io.heliograph.archive.layout;

import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CheckedFile;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A data directory's record of its archive, in the file {@value #FILE_NAME}. Immutable.
 *
 * @param url the object store's URL
 * @param timeline the timeline that the directory writes to; after a restore, the one that its new
 *     timeline will follow
 */
public record ArchiveLink(String url, Timeline timeline) {

  public static final String FILE_NAME = "archive";

  private static final CheckedFile FORMAT = new CheckedFile("HGAN", 1);

  /** Empty if the directory never had an archive. */
  public static Optional<ArchiveLink> read(Path dataDirectory) {
    return FORMAT.read(
        dataDirectory.resolve(FILE_NAME),
        in -> new ArchiveLink(CommitFields.text(in), Timeline.decode(in)));
  }

  public void write(Path dataDirectory) {
    ByteOutput out = new ByteOutput(128);
    CommitFields.text(out, url);
    timeline.encode(out);
    FORMAT.write(dataDirectory.resolve(FILE_NAME), out);
  }
}

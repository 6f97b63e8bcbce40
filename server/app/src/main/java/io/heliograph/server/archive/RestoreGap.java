package io.heliograph.server.archive;

import io.heliograph.archive.log.RunMarks;
import io.heliograph.archive.log.RunMarks.Ending;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CheckedFile;
import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.ingestlog.LogConsumer;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.objectstore.ObjectStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * The period that a restored directory lacks. It lasts until the directory takes over the archive,
 * because the original may receive data until then, so the directory keeps it in a file. Immutable.
 *
 * @param timeline the newest one at the restore
 * @param endOffset the end of the restored frames
 * @param startOffset the first offset of the directory's own log
 * @param last the time of the last restored frame
 * @param place names the shard, or is empty
 */
record RestoreGap(
    int timeline, long endOffset, Ending ending, long startOffset, Instant last, String place) {

  private static final String FILE_NAME = "restored";
  private static final CheckedFile FORMAT = new CheckedFile("HGRG", 1);

  static Optional<RestoreGap> read(Path root) {
    return FORMAT.read(
        root.resolve(FILE_NAME),
        in ->
            new RestoreGap(
                in.size(),
                in.varint(),
                Ending.valueOf(in.string()),
                in.varint(),
                Instant.EPOCH.plusNanos(in.u64()),
                in.string()));
  }

  void write(Path root) {
    ByteOutput out = new ByteOutput(64);
    out.varint(timeline);
    out.varint(endOffset);
    out.string(ending.name());
    out.varint(startOffset);
    out.u64(UnixNanos.of(last));
    out.string(place);
    FORMAT.write(root.resolve(FILE_NAME), out);
  }

  static void delete(Path root) throws IOException {
    Files.delete(root.resolve(FILE_NAME));
    DurableFiles.forceDirectory(root);
  }

  /** An original that had stopped cleanly may have run again since the restore. */
  RestoreGap current(ObjectStore store) throws IOException {
    Ending current =
        ending == Ending.CLEAN ? new RunMarks(store, timeline).ending(endOffset) : ending;
    return new RestoreGap(timeline, endOffset, current, startOffset, last, place);
  }

  /**
   * Reports the gap to a store, or extends it. A telemetry gap flags only queries over its time
   * range. A document gap flags every list, so it is not recorded merely because an old archive has
   * no record of clean stops.
   */
  void report(LogConsumer store, long fromOffset, Instant now) {
    if (ending == Ending.OPEN
        || (ending == Ending.UNRECORDED && !store.name().equals(DocumentStore.NAME))) {
      store.missing(
          new LogEntry.Gap(
              0,
              fromOffset,
              startOffset,
              LogEntry.GapReason.TRUNCATED,
              "data received between %s and the restore at %s%s; deletions and revocations of that period may have been undone"
                  .formatted(last, now, place),
              UnixNanos.of(last),
              UnixNanos.of(now)));
    }
  }
}

package io.heliograph.archive;

import io.heliograph.archive.layout.ArchiveKeys;
import io.heliograph.archive.layout.Commits;
import io.heliograph.archive.layout.Timeline;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.storage.file.FileLinks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * What all parts of a server's archive work with.
 *
 * @param writer the ID of this process
 * @param clock for the ages of data and snapshots
 * @param nanoTime for waiting
 */
record ArchiveSetup(
    ObjectStore store,
    Timeline timeline,
    UUID writer,
    ArchiveConfig config,
    ArchivedServer server,
    InstantSource clock,
    LongSupplier nanoTime) {

  /** For files on their way, in the data directory. */
  static final String SCRATCH = "archiving";

  /** Makes an empty directory, in the place of the one before. */
  Path scratch() throws IOException {
    deleteScratch();
    return Files.createDirectories(server.root().resolve(SCRATCH));
  }

  void deleteScratch() throws IOException {
    FileLinks.deleteTree(server.root().resolve(SCRATCH));
  }

  long nowNanos() {
    return nanoTime.getAsLong();
  }

  /** The time at which objects expire and units are evicted. */
  Instant trustedTime() {
    return server.trustedTime(clock);
  }

  /** Whether a snapshot was named by a clock that was ahead. */
  boolean isFromTheFuture(ArchiveKeys.Snapshot snapshot) {
    return snapshot.epochSecond() > clock.instant().plus(config.patience()).getEpochSecond();
  }

  boolean hasPassed(Duration time, long sinceNanos) {
    return nowNanos() - sinceNanos >= time.toNanos();
  }

  /** The gaps of a store that another server may not have. */
  Stream<LogEntry.Gap> ownGaps(ArchivedStore archived) {
    return archived.gaps().get().stream()
        .filter(gap -> gap.toOffset() > timeline.restoredBelowOffset());
  }

  /**
   * Commits data that was just written, unless another server was first; then the data is deleted.
   *
   * @param writtenNanos when the data was whole. From then on it is an orphan, which cleaning may
   *     take after the grace period: a server that was paused so long must not commit it
   * @return the commit that counts
   */
  byte[] commit(String dataKey, long writtenNanos, byte[] commit) throws IOException {
    if (hasPassed(config.gracePeriod().dividedBy(2), writtenNanos)) {
      throw new IOException("object " + dataKey + " is too old to be committed");
    }
    byte[] first = Commits.create(store, ArchiveKeys.commitOf(dataKey), commit);
    if (!Arrays.equals(first, commit)) {
      store.delete(dataKey);
    }
    return first;
  }
}

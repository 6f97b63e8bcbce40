package io.heliograph.archive;

import io.heliograph.archive.layout.ArchiveKeys;
import io.heliograph.archive.layout.Commits;
import io.heliograph.archive.layout.Timeline;
import io.heliograph.base.file.FileLinks;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.objectstore.ObjectStore;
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
 * The dependencies that all parts of a server's archive share.
 *
 * @param writer the ID of this process
 * @param clock the clock for the ages of data and snapshots
 * @param nanoTime monotonic clock for timeouts and intervals
 */
record ArchiveContext(
    ObjectStore store,
    Timeline timeline,
    UUID writer,
    ArchiveConfig config,
    ArchivedServer server,
    InstantSource clock,
    LongSupplier nanoTime) {

  /** The directory for temporary files, inside the data directory. */
  static final String SCRATCH = "archiving";

  /** Creates an empty scratch directory, replacing the previous one. */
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

  /** The current time for expiring objects and evicting units. */
  Instant trustedTime() {
    return server.trustedTime(clock);
  }

  /** Whether a snapshot's key was derived from a clock that was ahead. */
  boolean isFromTheFuture(ArchiveKeys.Snapshot snapshot) {
    return snapshot.epochSecond() > clock.instant().plus(config.timeout()).getEpochSecond();
  }

  boolean hasPassed(Duration time, long sinceNanos) {
    return nowNanos() - sinceNanos >= time.toNanos();
  }

  /** A store's gaps that other servers may not share. */
  Stream<LogEntry.Gap> ownGaps(ArchivedStore archived) {
    return archived.gaps().get().stream()
        .filter(gap -> gap.toOffset() > timeline.restoredBelowOffset() && !gap.isDeclared());
  }

  /**
   * Commits data that was just written. If another server committed first, deletes the data.
   *
   * @param writtenNanos when the upload finished. Uncommitted data is an orphan that garbage
   *     collection may delete after the grace period, so a server that was paused for long must not
   *     commit it
   * @return the winning commit
   */
  byte[] commit(String dataKey, long writtenNanos, byte[] commit) throws IOException {
    if (hasPassed(config.gracePeriod().dividedBy(2), writtenNanos)) {
      throw new IOException(
          "object " + dataKey + " was uploaded too long ago to be committed safely");
    }
    byte[] winner = Commits.create(store, ArchiveKeys.commitOf(dataKey), commit);
    if (!Arrays.equals(winner, commit)) {
      store.delete(dataKey);
    }
    return winner;
  }
}

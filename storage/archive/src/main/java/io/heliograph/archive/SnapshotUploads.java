package io.heliograph.archive;

import io.heliograph.archive.layout.ArchiveKeys;
import io.heliograph.archive.layout.SnapshotCommit;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.cluster.snapshot.SnapshotList;
import io.heliograph.cluster.snapshot.Snapshots;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.storage.Intervals;
import io.heliograph.storage.remote.RemoteObject;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Uploads one snapshot of the stores per interval, unless another server has done so.
 *
 * <p>One replica's snapshot is enough, but backups must continue if the leader cannot upload. So
 * the servers take turns by time, and each lists the snapshots again before it uploads. All use the
 * start of the interval as the key, so only one commit succeeds if two upload at once.
 *
 * <p>Example, with an interval of 1 h: the leader uploads at 12:00. If no snapshot for 12:00 exists
 * at 12:02, another server uploads it. A server whose stores have gaps waits until 12:03, so that a
 * complete copy is preferred. Suppose that the snapshot needs the log from offset 5,000, and the
 * shipped log later has a gap that ends at 6,000. A restore would lose those frames, so another
 * snapshot is due at once, with the current time as its key.
 *
 * <p>Confined to the archive's thread, except for {@link #newest}.
 */
final class SnapshotUploads {

  private static final Logger LOG = LoggerFactory.getLogger(SnapshotUploads.class);

  private final ArchiveContext context;
  private final UnitCatalog catalog;
  private final LongSupplier logWholeFromOffset;
  private volatile Optional<Newest> newest = Optional.empty();

  /**
   * The time of the last attempt. Attempts are spaced out, because each makes all stores
   * checkpoint.
   */
  private Instant lastAttemptTime = Instant.EPOCH;

  /** The newest snapshot of this timeline. */
  private record Newest(ArchiveKeys.Snapshot name, Instant taken, long neededOffset) {}

  /**
   * @param logWholeFromOffset the offset from which the shipped log has no gap. If the newest
   *     snapshot needs earlier frames, another is due immediately
   */
  SnapshotUploads(ArchiveContext context, UnitCatalog catalog, LongSupplier logWholeFromOffset) {
    this.context = context;
    this.catalog = catalog;
    this.logWholeFromOffset = logWholeFromOffset;
  }

  /** When the newest snapshot was taken. Thread-safe. */
  Optional<Instant> newest() {
    return newest.map(Newest::taken);
  }

  /** Whether it is too soon after the last attempt for another. */
  boolean isPaused() {
    return !Intervals.isOver(
        lastAttemptTime, context.config().timeout(), context.clock().instant());
  }

  void uploadIfDue() throws IOException, InterruptedException {
    Instant now = context.clock().instant();
    if (due(now).isEmpty()) {
      return;
    }
    refreshNewest();
    Optional<Instant> name = due(now);
    if (name.isPresent()) {
      lastAttemptTime = now;
      upload(name.get());
      refreshNewest();
    }
  }

  /** Finds the newest snapshot of any server. */
  void refreshNewest() throws IOException {
    ObjectStore store = context.store();
    List<ArchiveKeys.Snapshot> all =
        ArchiveKeys.snapshotCommits(store.list(ArchiveKeys.snapshots(context.timeline().number())))
            .stream()
            .filter(name -> !context.isFromTheFuture(name))
            .toList();
    if (all.isEmpty()) {
      newest = Optional.empty();
    } else if (!newest.map(Newest::name).equals(Optional.of(all.getLast()))) {
      newest = read(all.getLast());
    }
  }

  /**
   * Reads a snapshot's commit. A corrupt one is marked as unusable, so that another becomes due.
   */
  private Optional<Newest> read(ArchiveKeys.Snapshot name) throws IOException {
    try {
      return SnapshotCommit.read(context.store(), name.key())
          .map(commit ->
              new Newest(
                  name, Instant.ofEpochSecond(0, commit.takenUnixNanos()), commit.neededOffset()));
    } catch (CorruptFileException e) {
      LOG.atError().addKeyValue("why", e.getMessage()).log("the newest snapshot is corrupt");
      return Optional.of(new Newest(name, Instant.EPOCH, -1));
    }
  }

  private Instant intervalOf(Instant time) {
    long seconds = context.config().snapshotInterval().toSeconds();
    return Instant.ofEpochSecond(time.getEpochSecond() / seconds * seconds);
  }

  /** The time for the key of the snapshot that is due; empty if none is due. */
  private Optional<Instant> due(Instant now) {
    Instant interval = intervalOf(now);
    Optional<Newest> last = newest.filter(known -> !context.isFromTheFuture(known.name()));
    if (last.isEmpty() || last.get().name().epochSecond() < interval.getEpochSecond()) {
      return now.isBefore(interval.plus(waitForOthers()))
          ? Optional.empty()
          : Optional.of(interval);
    }
    boolean isUnusable = last.get().neededOffset() < logWholeFromOffset.getAsLong();
    boolean isKeyFree = last.get().name().epochSecond() < now.getEpochSecond();
    return isUnusable && isKeyFree ? Optional.of(now) : Optional.empty();
  }

  /** The delay before uploading: none for the lease holder, and longest for a server with gaps. */
  private Duration waitForOthers() {
    Duration timeout = context.config().timeout();
    if (context.server().stores().stream().flatMap(context::ownGaps).findAny().isPresent()) {
      return timeout.plus(timeout.dividedBy(2));
    }
    return context.server().holdsLease() ? Duration.ZERO : timeout;
  }

  private void upload(Instant name) throws IOException, InterruptedException {
    Snapshots snapshots = context.server().snapshots();
    List<LocalUnit> before = LocalUnit.all(context);
    SnapshotList taken = snapshots.take();
    try {
      long takenUnixNanos = UnixNanos.of(context.clock().instant());
      long endOffset = context.server().endOffset();
      SnapshotParts parts =
          SnapshotParts.of(context, catalog, taken, before, LocalUnit.all(context));
      String commitKey =
          ArchiveKeys.snapshotCommit(context.timeline().number(), name.getEpochSecond());
      RemoteObject data =
          new RemoteObject(
              ArchiveKeys.data(commitKey, UUID.randomUUID()), parts.content().sizeBytes());
      int crc = parts.content().crc();
      context.store().put(data.key(), parts.content());
      long writtenNanos = context.nowNanos();
      SnapshotCommit commit =
          new SnapshotCommit(
              context.writer(),
              takenUnixNanos,
              endOffset,
              parts.list(),
              parts.units(),
              data,
              crc,
              parts.held());
      var _ = context.commit(data.key(), writtenNanos, commit.encode());
      LOG.atInfo()
          .addKeyValue("key", commitKey)
          .addKeyValue("bytes", data.sizeBytes())
          .addKeyValue("units", parts.units().size())
          .log("snapshot uploaded");
    } finally {
      snapshots.release(taken.id());
    }
  }
}

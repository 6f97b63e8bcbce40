package io.heliograph.archive;

import io.heliograph.archive.layout.ArchiveKeys;
import io.heliograph.archive.layout.ArchiveLink;
import io.heliograph.archive.layout.Commits;
import io.heliograph.archive.layout.Timeline;
import io.heliograph.base.blocker.Blocker;
import io.heliograph.base.blocker.Remedy;
import io.heliograph.objectstore.ObjectStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Determines which timeline of an archive a data directory writes to.
 *
 * <p>The archive names its data by log offsets, which have a meaning only within one log. After a
 * restore or a move to Kafka, a new log uses the same offsets for other frames, and the original
 * server may still be running. So the archive is a sequence of timelines, each for one log, which
 * its incarnation identifies. Only the log of the newest timeline may write. Each directory records
 * the timeline that its data comes from, and may start the next one only if that is still the
 * newest. A timeline is created with a create-only write, so only one of two competing servers
 * succeeds.
 *
 * <p>Example: server A writes timeline 1 with log L1. The directories B and C are restored from it,
 * and get the logs L2 and L3. B starts only with {@code object-store.take-over=true}, because it
 * would end A's backups. It then creates timeline 2. A finds that timeline at its next check, and
 * stops uploading. C is rejected even with the setting: its data comes from timeline 1, and lacks
 * everything that B has written since. Had A itself moved to another log, it would have needed no
 * setting.
 */
public final class Timelines {

  private Timelines() {}

  /** The archive does not belong to this data directory, or no longer does. */
  public static final class ForeignArchiveException extends IOException {

    private static final long serialVersionUID = 1L;

    ForeignArchiveException(String message) {
      super(message);
    }
  }

  /**
   * A restored or copied directory would replace the archive's writer, which may still be running.
   */
  public static final class TakeOverRequiredException extends IOException {
    private static final long serialVersionUID = 1L;

    TakeOverRequiredException(ObjectStore store) {
      super(blocker(store).message());
    }

    public static Blocker blocker(ObjectStore store) {
      return new Blocker(
          "this copy cannot back up to %s, which belongs to the original".formatted(store.url()),
          Remedy.TAKE_OVER);
    }
  }

  /** Another server was first to start a shared log, with different data. */
  public static final class OtherOriginException extends IOException {
    private static final long serialVersionUID = 1L;

    OtherOriginException(ObjectStore store) {
      super(
          ("another server has already continued %s on this topic, with different data; to use"
                  + " that data, start this server with an empty data-dir; to use this server's,"
                  + " stop the others, run heliograph restore again and set a new topic")
              .formatted(store.url()));
    }
  }

  /** The timeline that the directory has recorded for this store and log. Makes no request. */
  static Optional<Timeline> noted(ObjectStore store, Path root, UUID incarnation) {
    return ArchiveLink.read(root)
        .filter(link -> link.url().equals(store.url()))
        .map(ArchiveLink::timeline)
        .filter(timeline -> timeline.incarnation().equals(incarnation));
  }

  /**
   * Joins the newest timeline if it belongs to this log. Otherwise starts a new timeline, provided
   * that the archive is empty or the directory comes from the newest timeline. Records the timeline
   * in the directory.
   *
   * @param mayTakeOver whether a restored directory may start a new timeline
   */
  static Timeline enter(
      ObjectStore store, Path root, UUID incarnation, UUID writer, boolean mayTakeOver)
      throws IOException {
    Timeline newest = find(store, root, incarnation, writer, mayTakeOver);
    new ArchiveLink(store.url(), newest).write(root);
    return newest;
  }

  private static Timeline find(
      ObjectStore store, Path root, UUID incarnation, UUID writer, boolean mayTakeOver)
      throws IOException {
    Optional<Timeline> noted = ArchiveLink.read(root).map(ArchiveLink::timeline);
    long restoredBelow = noted.map(Timeline::restoredBelowOffset).orElse(0L);
    List<Timeline> all = Timeline.all(store);
    // Only the archive's own writer may change its log without permission. A restored directory
    // differs from it by the recorded writer ID, and a file copy by its directory identity.
    if (!mayTakeOver
        && !all.isEmpty()
        && continues(noted, all.getLast(), incarnation)
        && (!noted.equals(Optional.of(all.getLast())) || DirectoryIdentity.isCopy(root))) {
      throw new TakeOverRequiredException(store);
    }
    Archive.check(store);
    Timeline newest;
    if (all.isEmpty()) {
      newest = begin(store, new Timeline(1, incarnation, writer, restoredBelow));
    } else {
      newest = all.getLast();
      if (continues(noted, newest, incarnation)) {
        newest =
            begin(store, new Timeline(newest.number() + 1, incarnation, writer, restoredBelow));
      }
    }
    if (!newest.incarnation().equals(incarnation)) {
      throw foreign(store);
    }
    return newest;
  }

  /**
   * Whether a directory has the data of the newest timeline, but now uses another log, as it does
   * after a restore or a move to Kafka. It then needs a new timeline.
   */
  private static boolean continues(Optional<Timeline> noted, Timeline newest, UUID incarnation) {
    return !newest.incarnation().equals(incarnation)
        && noted.map(Timeline::incarnation).equals(Optional.of(newest.incarnation()));
  }

  /**
   * Enters the timeline of a shared log that no server has written to. Call it before writing.
   *
   * <p>The new timeline inherits the writer ID that the directory has recorded. A restore derives
   * that ID from the data that it restored, so servers that restored the same data agree on it.
   *
   * @param hasLocalLog whether the directory was restored or a single server's, so that it lacks a
   *     position in an earlier shared log
   * @throws OtherOriginException if the log continues other data than this directory's
   * @throws ForeignArchiveException if the archive belongs to another log
   */
  public static void enterNewLog(
      ObjectStore store, Path root, UUID incarnation, boolean hasLocalLog, boolean mayTakeOver)
      throws IOException {
    if (noted(store, root, incarnation).isPresent()) {
      return;
    }
    Optional<UUID> origin = origin(root);
    Timeline entered =
        find(store, root, incarnation, origin.orElseGet(UUID::randomUUID), mayTakeOver);
    if (hasLocalLog) {
      requireOrigin(store, entered, origin);
    }
    new ArchiveLink(store.url(), entered).write(root);
  }

  /**
   * Checks that a restored or single server's directory may join a shared log that is in use.
   *
   * @throws OtherOriginException if the log continues other data than this directory's
   */
  public static void checkOrigin(ObjectStore store, Path root, UUID incarnation)
      throws IOException {
    if (noted(store, root, incarnation).isPresent()) {
      return;
    }
    List<Timeline> all = Timeline.all(store);
    if (!all.isEmpty() && all.getLast().incarnation().equals(incarnation)) {
      requireOrigin(store, all.getLast(), origin(root));
    }
  }

  private static Optional<UUID> origin(Path root) throws IOException {
    return ArchiveLink.read(root).map(link -> link.timeline().writer());
  }

  private static void requireOrigin(ObjectStore store, Timeline timeline, Optional<UUID> origin)
      throws OtherOriginException {
    if (origin.isPresent() && !timeline.writer().equals(origin.get())) {
      throw new OtherOriginException(store);
    }
  }

  private static Timeline begin(ObjectStore store, Timeline next) throws IOException {
    String key = ArchiveKeys.timeline(next.number());
    return Timeline.decode(key, Commits.create(store, key, next.encode()));
  }

  /**
   * Checks that a timeline is the newest. Recreates it if the archive was emptied.
   *
   * @throws ForeignArchiveException if another server has taken over the archive
   */
  static void confirm(ObjectStore store, Timeline timeline) throws IOException {
    List<Timeline> all = Timeline.all(store);
    Timeline newest = all.isEmpty() ? begin(store, timeline) : all.getLast();
    if (newest.number() != timeline.number()
        || !newest.incarnation().equals(timeline.incarnation())) {
      throw foreign(store);
    }
  }

  /** Whether another log has followed or replaced a timeline. Reads two objects, and lists none. */
  static boolean isSuperseded(ObjectStore store, Timeline timeline) throws IOException {
    String key = ArchiveKeys.timeline(timeline.number());
    return store.get(ArchiveKeys.timeline(timeline.number() + 1)).isPresent()
        || store
            .get(key)
            .filter(
                bytes -> !Timeline.decode(key, bytes).incarnation().equals(timeline.incarnation()))
            .isPresent();
  }

  /**
   * Checks that the store has no archive, for a server that has no data and no other source of
   * data.
   *
   * @throws ForeignArchiveException if there is an archive
   */
  public static void requireNone(ObjectStore store) throws IOException {
    if (!store.list(ArchiveKeys.TIMELINES).isEmpty()) {
      throw new ForeignArchiveException(
          ("%s already contains a server's data, but data-dir is empty; run heliograph restore"
                  + " to recover it. Only a server that is unrelated to that data needs another prefix")
              .formatted(store.url()));
    }
  }

  static ForeignArchiveException foreign(ObjectStore store) {
    return new ForeignArchiveException(
        ("%s belongs to a server with a different ingest log, such as one restored from this"
                + " archive; check object-store.url and the topic, or set"
                + " object-store.read-only=true to run beside that server")
            .formatted(store.url()));
  }
}

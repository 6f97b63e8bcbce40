package io.heliograph.archive;

import io.heliograph.archive.layout.ArchiveKeys;
import io.heliograph.archive.layout.ArchiveNote;
import io.heliograph.archive.layout.Commits;
import io.heliograph.archive.layout.Timeline;
import io.heliograph.objectstore.ObjectStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Which timeline of an archive a data directory writes to. */
public final class Timelines {

  private Timelines() {}

  /** The archive is not the directory's, or no longer. */
  public static final class ForeignArchiveException extends IOException {

    private static final long serialVersionUID = 1L;

    ForeignArchiveException(String message) {
      super(message);
    }
  }

  /** The one that the directory has noted for this store and log; known without a request. */
  static Optional<Timeline> noted(ObjectStore store, Path root, UUID incarnation) {
    return ArchiveNote.read(root)
        .filter(note -> note.url().equals(store.url()))
        .map(ArchiveNote::timeline)
        .filter(timeline -> timeline.incarnation().equals(incarnation));
  }

  /**
   * Joins the newest timeline if it is of this log. Else begins the next, if the archive is empty
   * or the directory comes from the newest one. Notes it in the directory.
   */
  static Timeline enter(ObjectStore store, Path root, UUID incarnation, UUID writer)
      throws IOException {
    Optional<Timeline> noted = ArchiveNote.read(root).map(ArchiveNote::timeline);
    long restoredBelow = noted.map(Timeline::restoredBelowOffset).orElse(0L);
    List<Timeline> all = Timeline.all(store);
    Timeline newest;
    if (all.isEmpty()) {
      newest = begin(store, new Timeline(1, incarnation, writer, restoredBelow));
    } else {
      newest = all.getLast();
      if (!newest.incarnation().equals(incarnation)
          && noted.map(Timeline::incarnation).equals(Optional.of(newest.incarnation()))) {
        newest =
            begin(store, new Timeline(newest.number() + 1, incarnation, writer, restoredBelow));
      }
    }
    if (!newest.incarnation().equals(incarnation)) {
      throw foreign(store);
    }
    new ArchiveNote(store.url(), newest).write(root);
    return newest;
  }

  private static Timeline begin(ObjectStore store, Timeline next) throws IOException {
    String key = ArchiveKeys.timeline(next.number());
    return Timeline.decode(key, Commits.create(store, key, next.encode()));
  }

  /**
   * Makes sure that a timeline is the newest. That of an archive which was emptied is begun again.
   *
   * @throws ForeignArchiveException if another server has gone on with the archive
   */
  static void confirm(ObjectStore store, Timeline timeline) throws IOException {
    List<Timeline> all = Timeline.all(store);
    Timeline newest = all.isEmpty() ? begin(store, timeline) : all.getLast();
    if (newest.number() != timeline.number()
        || !newest.incarnation().equals(timeline.incarnation())) {
      throw foreign(store);
    }
  }

  /**
   * For a server that has no data and no other source of it.
   *
   * @throws ForeignArchiveException if there is an archive
   */
  public static void requireNone(ObjectStore store) throws IOException {
    if (!store.list(ArchiveKeys.TIMELINES).isEmpty()) {
      throw new ForeignArchiveException(
          ("%s has the data of a server, and data-dir has none (expected: heliograph restore"
                  + " first, or another prefix)")
              .formatted(store.url()));
    }
  }

  private static ForeignArchiveException foreign(ObjectStore store) {
    return new ForeignArchiveException(
        ("%s belongs to a server with another log, such as one that was restored from it"
                + " (expected: another prefix, or object-store.read-only=true)")
            .formatted(store.url()));
  }
}

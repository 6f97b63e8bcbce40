package io.heliograph.archive;

import io.heliograph.cluster.snapshot.Snapshots;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

/** The server whose data is archived. Thread-safe. */
public interface ArchivedServer {

  /** Its data directory. */
  Path root();

  List<ArchivedStore> stores();

  /** Takes snapshots of all its stores. */
  Snapshots snapshots();

  /** An offset above all frames that its stores have. */
  long endOffset();

  /** Whether other servers may have the same log. */
  boolean isShared();

  /**
   * Whether this server holds the lease: it collects garbage, and uploads without waiting for
   * others.
   */
  boolean holdsLease();

  /**
   * Whether its stores have nearly caught up with the log. A lagging store may still have deleted
   * rows.
   */
  boolean isCurrent();

  /**
   * Whether all servers can read this server's units and snapshots. Replicas share the first copy
   * that is uploaded, so a server of the previous release could otherwise neither evict nor start.
   * Until then, the log is still shipped, and the last snapshot is kept.
   */
  boolean mayUpload();

  /** The size of the units to evict before their local retention ends, to fit the volume. */
  default long excessBytes() {
    return 0;
  }

  /** The time at which ages are measured: the clock's, unless that may be ahead. */
  default Instant trustedTime(InstantSource clock) {
    return clock.instant();
  }
}

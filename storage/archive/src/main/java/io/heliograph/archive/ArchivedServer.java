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

  /** Whether it is the one server that cleans, and that uploads without waiting for another. */
  boolean holdsLease();

  /** Whether its stores are about as far as the log. One that is not may have deleted rows. */
  boolean isCurrent();

  /** The time at which ages are measured: the clock's, unless that may be ahead. */
  default Instant trustedTime(InstantSource clock) {
    return clock.instant();
  }
}

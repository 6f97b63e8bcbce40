package io.heliograph.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** This server's stores, as its heartbeats tell of them. Thread-safe. */
public interface LocalStores {

  /** How far each is now. */
  List<ServerReport.Store> progress();

  /** Why one of them can't follow the log, for people; empty while all can. */
  Optional<String> trouble();

  /** Waits until all of them show the frames below {@code endOffset}, and says whether they do. */
  boolean awaitApplied(long endOffset, Duration patience) throws InterruptedException;
}

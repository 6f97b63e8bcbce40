package io.heliograph.cluster.snapshot;

import java.io.IOException;
import java.util.List;

/**
 * Thrown when no peer provided a valid snapshot. The message gives the reason for each peer. The
 * data directory is unchanged, and the fetch may be retried.
 */
public final class FetchException extends IOException {

  private static final long serialVersionUID = 1L;

  FetchException(List<String> peerErrors) {
    super(
        "cannot fetch a snapshot from any of %d peers; one must be running with intact data%s"
            .formatted(
                peerErrors.size(),
                peerErrors.isEmpty() ? "" : ": " + String.join("; ", peerErrors)));
  }
}

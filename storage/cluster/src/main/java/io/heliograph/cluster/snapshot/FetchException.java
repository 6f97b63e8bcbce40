package io.heliograph.cluster.snapshot;

import java.io.IOException;
import java.util.List;

/**
 * No peer has given a sound snapshot; the message says of each why. The data directory is as it
 * was, and the fetch may be tried again.
 */
public final class FetchException extends IOException {

  private static final long serialVersionUID = 1L;

  FetchException(List<String> answers) {
    super(
        "snapshot: none from %d peers (expected: one that runs and has sound data)%s"
            .formatted(answers.size(), answers.isEmpty() ? "" : ": " + String.join("; ", answers)));
  }
}

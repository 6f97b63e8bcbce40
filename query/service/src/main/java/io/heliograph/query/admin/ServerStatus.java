package io.heliograph.query.admin;

import io.heliograph.api.v1.GetStatusResponse;
import java.util.Optional;

/** The server's own status. Thread-safe. */
@FunctionalInterface
public interface ServerStatus {

  /** Versions, addresses, and the sizes of everything that {@code tenant} can see. */
  GetStatusResponse of(String tenant);

  /** Why this server cannot write to a shard's topic; empty if it can. */
  default Optional<String> writeFailure(int shard) {
    return Optional.empty();
  }
}

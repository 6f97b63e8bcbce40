package io.heliograph.access.gate;

import io.grpc.Status;
import io.heliograph.access.Identity;
import java.util.Optional;

/** Whether a request is let in. */
sealed interface Decision {

  /** It needs nothing, and nobody is known to ask. */
  record Open() implements Decision {}

  /**
   * @param tenant empty where the request is about none
   */
  record Admitted(Identity identity, String tenant) implements Decision {}

  /**
   * @param identity empty if nobody is known to ask
   * @param tenant as it may be shown; empty if none is concerned
   */
  record Refused(Status status, Optional<Identity> identity, String tenant) implements Decision {}
}

package io.heliograph.access.gate;

import io.grpc.Status;
import io.heliograph.access.Identity;
import java.util.Optional;

/** The gate's decision on a request. */
sealed interface Decision {

  /** The request needs no credential, and the caller is anonymous. */
  record Open() implements Decision {}

  /**
   * @param tenant empty if the request concerns no tenant
   */
  record Admitted(Identity identity, String tenant) implements Decision {}

  /**
   * @param identity empty if the caller is not authenticated
   * @param tenant validated, and so safe to display; empty if the request concerns no tenant
   */
  record Refused(Status status, Optional<Identity> identity, String tenant) implements Decision {}
}

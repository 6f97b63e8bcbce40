package io.heliograph.access.gate;

import io.grpc.Status;
import io.heliograph.access.Identity;
import io.heliograph.base.tenant.ServiceScope;
import java.util.Optional;

/** The gate's decision on a request. */
sealed interface AccessDecision {

  /** The request needs no credential, and the caller is anonymous. */
  record Open() implements AccessDecision {}

  /**
   * @param tenant empty if the request concerns no tenant
   * @param services the services of the tenant for which the caller has the required permission
   */
  record Admitted(Identity identity, String tenant, ServiceScope services)
      implements AccessDecision {
    Admitted(Identity identity, String tenant) {
      this(identity, tenant, ServiceScope.ALL);
    }
  }

  /**
   * @param identity empty if the caller is not authenticated
   * @param tenant validated, and so safe to display; empty if the request concerns no tenant
   */
  record Rejected(Status status, Optional<Identity> identity, String tenant)
      implements AccessDecision {}
}

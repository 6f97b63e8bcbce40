package io.heliograph.access;

import com.linecorp.armeria.common.Cookie;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.grpc.StatusRuntimeException;
import java.util.List;

/** Creates sessions for users that an identity provider has authenticated. Thread-safe. */
public interface Sessions {

  /**
   * Creates a session that is valid on all servers, waits until it is durable, and records the
   * login in the audit log.
   *
   * @param principal 1 to 200 characters, none of them a control character
   * @param grants the session's permissions for whole tenants
   * @param request the request whose response will set the cookie
   * @return the cookie to set
   * @throws StatusRuntimeException UNAVAILABLE if the session can't be stored now
   */
  Cookie begin(
      String principal,
      List<Grant> grants,
      List<Membership> memberships,
      ServiceRequestContext request)
      throws InterruptedException;

  /**
   * Records a failed login in the audit log.
   *
   * @param principal empty if it is not known
   * @param reason the reason for the failure; must not contain a secret
   */
  void reject(String principal, String reason, ServiceRequestContext request);
}

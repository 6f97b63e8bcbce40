package io.heliograph.access;

import com.linecorp.armeria.common.Cookie;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.grpc.StatusRuntimeException;
import java.util.List;

/** Lets people in whom a provider has vouched for. Thread-safe. */
public interface Sessions {

  /**
   * Begins a session on all servers, notes that in the audit log, and waits until it is durable.
   *
   * @param principal 1 to 200 characters, none of them a control character
   * @param grants not empty
   * @param request that the answer with the cookie is for
   * @return the cookie to set
   * @throws StatusRuntimeException UNAVAILABLE if the session can't be stored now
   */
  Cookie begin(String principal, List<Grant> grants, ServiceRequestContext request)
      throws InterruptedException;

  /**
   * Notes in the audit log that a login has failed.
   *
   * @param principal empty if it is not known
   * @param reason without any secret
   */
  void refuse(String principal, String reason, ServiceRequestContext request);
}

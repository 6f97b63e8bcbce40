package io.heliograph.cli.mcp;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.heliograph.api.v1.GetIdentityResponse;
import io.heliograph.cli.tool.Toolbox;
import io.heliograph.client.HeliographClient;
import java.util.Optional;
import java.util.function.Function;

/**
 * Authenticates HTTP callers. Each caller queries the server with its own credential, never with
 * this process's credential, because every local user can reach the port. Thread-safe.
 *
 * @param client a client that the creator must close
 */
record Callers(HeliographClient client, Function<HeliographClient, Toolbox> tools) {

  /**
   * Returns tools that query the server on behalf of a caller.
   *
   * @param authorization the caller's Authorization header; empty if absent
   * @return empty if the header is malformed, or the server requires authentication and rejects the
   *     caller
   */
  Optional<Toolbox> toolsOf(String authorization) {
    HeliographClient caller;
    try {
      caller = client.withAuthorization(authorization);
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
    return isRejected(caller) ? Optional.empty() : Optional.of(tools.apply(caller));
  }

  /** Returns false if the server is unavailable. The server still authorizes each tool call. */
  private static boolean isRejected(HeliographClient caller) {
    try {
      GetIdentityResponse identity = caller.identity();
      return identity.getRequiresAuthentication() && identity.getPrincipal().isEmpty();
    } catch (StatusRuntimeException e) {
      return e.getStatus().getCode() == Status.Code.UNAUTHENTICATED;
    }
  }
}

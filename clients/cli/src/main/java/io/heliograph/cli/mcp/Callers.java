package io.heliograph.cli.mcp;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.heliograph.api.v1.GetIdentityResponse;
import io.heliograph.cli.tool.Toolbox;
import io.heliograph.client.HeliographClient;
import java.util.Optional;
import java.util.function.Function;

/**
 * The callers over HTTP. Each asks the server with its own credential, never with one of this
 * process: every user of the machine reaches the port. Thread-safe.
 *
 * @param client stays the creator's
 */
record Callers(HeliographClient client, Function<HeliographClient, Toolbox> tools) {

  /**
   * The tools that ask in a caller's name.
   *
   * @param authorization the value of his header; empty if he has none
   * @return empty if the server requires authentication and does not know him
   */
  Optional<Toolbox> toolsOf(String authorization) {
    HeliographClient caller;
    try {
      caller = client.withAuthorization(authorization);
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
    return isRefused(caller) ? Optional.empty() : Optional.of(tools.apply(caller));
  }

  /** A server that is away or older refuses nobody here; it still decides each call of a tool. */
  private static boolean isRefused(HeliographClient caller) {
    try {
      GetIdentityResponse identity = caller.identity();
      return identity.getRequiresAuthentication() && identity.getPrincipal().isEmpty();
    } catch (StatusRuntimeException e) {
      return e.getStatus().getCode() == Status.Code.UNAUTHENTICATED;
    }
  }
}

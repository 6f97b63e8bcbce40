package io.heliograph.cluster.snapshot;

import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * How a server and its peers know each other. Immutable.
 *
 * @param tls for peers at https addresses; empty for what Java trusts by itself
 * @param authorization the value of that header; empty if peers ask for none
 * @param needsTls whether a peer at an http address is not asked
 */
public record PeerCredentials(
    Optional<SSLContext> tls, Optional<String> authorization, boolean needsTls) {

  /** Of servers without settings for TLS or authentication. */
  public static final PeerCredentials NONE =
      new PeerCredentials(Optional.empty(), Optional.empty(), false);

  @Override
  public String toString() {
    return "PeerCredentials";
  }
}

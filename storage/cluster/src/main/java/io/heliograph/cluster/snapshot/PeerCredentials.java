package io.heliograph.cluster.snapshot;

import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * How a server and its peers authenticate each other. Immutable.
 *
 * @param tls the context for https peers; empty for Java's default trust store
 * @param authorization the Authorization header value; empty if peers require none
 * @param needsTls whether peers with http addresses are rejected
 */
public record PeerCredentials(
    Optional<SSLContext> tls, Optional<String> authorization, boolean needsTls) {

  /** The credentials for servers without TLS or authentication settings. */
  public static final PeerCredentials NONE =
      new PeerCredentials(Optional.empty(), Optional.empty(), false);

  @Override
  public String toString() {
    return "PeerCredentials";
  }
}

package io.heliograph.access.credential;

import io.heliograph.access.Identity;
import java.time.Instant;

/**
 * The stored form of a token or a session. Immutable.
 *
 * @param hash SHA-256 of the secret, as hexadecimal digits
 * @param origin for a token, the principal that created it; for a session, the ID of the token that
 *     started it, or empty
 */
public record Credential(
    Kind kind, Identity identity, String hash, Instant created, String origin) {

  /** Precedes the name in a token's principal. */
  static final String TOKEN_PRINCIPAL = "token:";

  /** How a client presents the credential. */
  public enum Kind {
    /** In the Authorization header. */
    TOKEN,
    /** In a cookie. */
    SESSION
  }

  public String id() {
    return identity.credentialId();
  }

  boolean hasEnded(Instant now) {
    return identity.end().isPresent() && !now.isBefore(identity.end().get());
  }
}

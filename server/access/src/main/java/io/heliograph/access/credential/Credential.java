package io.heliograph.access.credential;

import io.heliograph.access.Identity;
import java.time.Instant;

/**
 * The stored form of a token or a session. It never changes.
 *
 * @param hash SHA-256 of the secret, as hexadecimal digits
 * @param origin for a token the principal who made it; for a session the ID of the token that it
 *     was begun with, or empty
 */
public record Credential(
    Kind kind, Identity identity, String hash, Instant created, String origin) {

  /** Begins the principal of every token. */
  static final String TOKEN_PRINCIPAL = "token:";

  /** How it is shown. */
  public enum Kind {
    /** In the header Authorization. */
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

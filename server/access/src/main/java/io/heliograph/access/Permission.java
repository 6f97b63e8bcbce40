package io.heliograph.access;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** A permission in a tenant. */
public enum Permission {
  /** Send telemetry. */
  INGEST,
  /** Query telemetry and read documents. */
  READ,
  /** Change documents. Includes reading, because a rule's notifications can reveal any data. */
  WRITE,
  /** All permissions, because a user who can create tokens can create one with any permission. */
  ADMINISTER;

  /** The permission of the role viewer, editor or administrator. */
  public static Optional<Permission> ofRole(String role) {
    return Optional.ofNullable(
        Map.of("viewer", READ, "editor", WRITE, "administrator", ADMINISTER).get(role));
  }

  /** Whether this permission implies the other. */
  public boolean includes(Permission other) {
    return this == other || this == ADMINISTER || (this == WRITE && other == READ);
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}

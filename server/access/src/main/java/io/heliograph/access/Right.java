package io.heliograph.access;

import java.util.Locale;

/** A permission in a tenant. */
public enum Right {
  /** Send telemetry. */
  INGEST,
  /** Ask for telemetry and documents. */
  READ,
  /** Change documents. A rule can tell anything that can be read, so this includes reading. */
  WRITE,
  /** Everything, since a user who makes tokens can make one with any right. */
  ADMINISTER;

  /** Whether who has this has the other as well. */
  public boolean includes(Right other) {
    return this == other || this == ADMINISTER || (this == WRITE && other == READ);
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}

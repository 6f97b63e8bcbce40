package io.heliograph.access.tls;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Warns when a certificate chain is outside its validity period or expires soon: immediately, then
 * daily. Not thread-safe.
 */
final class Expiry {

  private static final Duration REPEAT_INTERVAL = Duration.ofDays(1);

  private String lastWarning = "";
  private Instant lastWarnedAt = Instant.EPOCH;

  /** The warning that is due now. */
  Optional<String> warning(List<X509Certificate> chain, Instant now) {
    Optional<String> warning = new Validity(chain).problem(now);
    if (warning.isEmpty()
        || (warning.get().equals(lastWarning)
            && now.isBefore(lastWarnedAt.plus(REPEAT_INTERVAL)))) {
      return Optional.empty();
    }
    lastWarning = warning.get();
    lastWarnedAt = now;
    return warning;
  }
}

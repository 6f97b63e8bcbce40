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

  private static final Duration NOTICE_MAX = Duration.ofDays(14);
  private static final Duration REPEAT_INTERVAL = Duration.ofDays(1);

  /**
   * Warns only in the last fifth of the lifetime. Renewal usually happens with a third left, and
   * short-lived certificates must not warn constantly.
   */
  private static final int LIFETIME_DIVISOR = 5;

  private String lastWarning = "";
  private Instant lastWarnedAt = Instant.EPOCH;

  /** The warning that is due now. */
  Optional<String> warning(List<X509Certificate> chain, Instant now) {
    Optional<String> warning =
        chain.stream().flatMap(certificate -> problem(certificate, now).stream()).findFirst();
    if (warning.isEmpty()
        || (warning.get().equals(lastWarning)
            && now.isBefore(lastWarnedAt.plus(REPEAT_INTERVAL)))) {
      return Optional.empty();
    }
    lastWarning = warning.get();
    lastWarnedAt = now;
    return warning;
  }

  private static Optional<String> problem(X509Certificate certificate, Instant now) {
    Instant start = certificate.getNotBefore().toInstant();
    Instant end = certificate.getNotAfter().toInstant();
    Duration remaining = Duration.between(now, end);
    String problem;
    if (now.isAfter(end)) {
      problem = "expired at " + end;
    } else if (now.isBefore(start)) {
      problem = "is not valid before " + start;
    } else if (remaining.compareTo(NOTICE_MAX) < 0
        && remaining.compareTo(Duration.between(start, end).dividedBy(LIFETIME_DIVISOR)) < 0) {
      problem = "expires at " + end;
    } else {
      return Optional.empty();
    }
    return Optional.of(
        "the certificate \"" + certificate.getSubjectX500Principal().getName() + "\" " + problem);
  }
}

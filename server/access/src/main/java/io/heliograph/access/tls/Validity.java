package io.heliograph.access.tls;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Decides when certificates that are in use need attention. Immutable.
 *
 * <p>Example: a certificate for a year is due 30 days before its end, one for 90 days 18 days
 * before, and one for 24 hours 4.8 hours before.
 *
 * @param certificates a chain or a set of CAs; not empty
 */
public record Validity(List<X509Certificate> certificates) {
  private static final Duration NOTICE_MAX = Duration.ofDays(30);

  /**
   * A certificate is due only in the last fifth of its lifetime. Renewal usually happens with a
   * third left, and short-lived certificates must not warn constantly.
   */
  private static final int LIFETIME_DIVISOR = 5;

  /** Omits a CA if the set also has its successor, which has the same subject and ends later. */
  public static Validity ofAuthorities(List<X509Certificate> all) {
    return new Validity(
        all.stream().filter(ca -> all.stream().noneMatch(other -> succeeds(other, ca))).toList());
  }

  private static boolean succeeds(X509Certificate next, X509Certificate previous) {
    return next.getSubjectX500Principal().equals(previous.getSubjectX500Principal())
        && end(next).isAfter(end(previous));
  }

  /** The earliest end of any certificate. */
  public Instant end() {
    return certificates.stream().map(Validity::end).min(Comparator.naturalOrder()).orElseThrow();
  }

  public boolean isValid(Instant now) {
    return !now.isAfter(end()) && certificates.stream().noneMatch(it -> now.isBefore(start(it)));
  }

  /** Describes the first certificate to end among those that are invalid or due for renewal. */
  public Optional<String> problem(Instant now) {
    return certificates.stream()
        .sorted(Comparator.comparing(it -> end(it)))
        .flatMap(certificate -> problem(certificate, now).stream())
        .findFirst();
  }

  private static Optional<String> problem(X509Certificate certificate, Instant now) {
    Instant start = start(certificate);
    Instant end = end(certificate);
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

  private static Instant start(X509Certificate certificate) {
    return certificate.getNotBefore().toInstant();
  }

  private static Instant end(X509Certificate certificate) {
    return certificate.getNotAfter().toInstant();
  }
}

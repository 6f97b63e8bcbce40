package io.heliograph.alerting.delivery;

import com.google.common.base.Throwables;
import com.google.common.collect.Comparators;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertPathBuilderException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import javax.net.ssl.SSLException;

/**
 * The outcome of sending a message.
 *
 * @param isRetryable whether the failure is probably temporary; if {@code isAccepted} is also true,
 *     only for some recipients
 * @param text a description for users and logs; it contains no secret and no text that the receiver
 *     sent
 * @param retryAfter the delay that the receiver requested before a retry
 */
record DeliveryResult(boolean isAccepted, boolean isRetryable, String text, Duration retryAfter) {

  /** Caps the retry delay that a receiver can request, because alerts are urgent. */
  static final Duration RETRY_AFTER_MAX = Duration.ofMinutes(5);

  static DeliveryResult accepted(String text) {
    return new DeliveryResult(true, false, text, Duration.ZERO);
  }

  /** Some recipients have the message, and others may accept it later. */
  static DeliveryResult partlyTaken(String text) {
    return new DeliveryResult(true, true, text, Duration.ZERO);
  }

  /** Whether the message was delivered and needs no retry. */
  boolean isComplete() {
    return isAccepted && !isRetryable;
  }

  /** A failure that lasts until a user corrects something, such as a secret. */
  static DeliveryResult rejected(String text) {
    return new DeliveryResult(false, false, text, Duration.ZERO);
  }

  /** A temporary failure: a retry may succeed. */
  static DeliveryResult failed(String text) {
    return new DeliveryResult(false, true, text, Duration.ZERO);
  }

  /**
   * A failure without a response. Replaces the client's exception message, which is rarely clear.
   */
  static DeliveryResult failed(Throwable failure) {
    List<Throwable> causes = Throwables.getCausalChain(failure);
    Throwable root = causes.getLast();
    if (root instanceof UnresolvedAddressException || root instanceof UnknownHostException) {
      return failed("unknown host");
    }
    if (root instanceof CertPathBuilderException) {
      return failed(
          "the certificate is not signed by a trusted CA; add the CA to the system trust store or to tls.ca-file");
    }
    if (causes.stream().anyMatch(ConnectException.class::isInstance)) {
      return failed("connection refused");
    }
    if (root instanceof HttpTimeoutException || root instanceof SocketTimeoutException) {
      return failed("the request timed out");
    }
    String message = String.valueOf(root.getMessage());
    if (message.matches("Tunnel failed, got: \\d+")) {
      return failed("CONNECT failed with status " + message.replaceAll("\\D", ""));
    }
    // Only the messages of these exceptions are known not to quote the peer.
    return causes.stream()
        .filter(cause -> cause instanceof SSLException || cause instanceof SocketException)
        .findFirst()
        .map(cause -> failed("connection failed: " + cause.getMessage()))
        .orElseGet(() -> failed("no valid response (" + root.getClass().getSimpleName() + ")"));
  }

  /**
   * Returns a copy with the delay of a {@code Retry-After} header: seconds or a date (RFC 9110).
   */
  DeliveryResult retryAfter(String header, Instant now) {
    Duration requested = Comparators.max(Duration.ZERO, pause(header.strip(), now));
    return new DeliveryResult(
        isAccepted, isRetryable, text, Comparators.min(requested, RETRY_AFTER_MAX));
  }

  private static Duration pause(String header, Instant now) {
    if (header.matches("\\d+")) {
      return header.length() > 9 ? RETRY_AFTER_MAX : Duration.ofSeconds(Long.parseLong(header));
    }
    try {
      return Duration.between(
          now, DateTimeFormatter.RFC_1123_DATE_TIME.parse(header, Instant::from));
    } catch (DateTimeParseException e) {
      return Duration.ZERO;
    }
  }
}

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
 * @param isWorthRepeating together with {@code isTaken}: some recipients still need a retry
 * @param text for users and logs; it has no secret, and no text that the receiver sent
 * @param retryAfter how long the receiver wants to be left alone
 */
record Answer(boolean isTaken, boolean isWorthRepeating, String text, Duration retryAfter) {

  /** A receiver that asks for more is tried again all the same: somebody waits for an alert. */
  static final Duration RETRY_AFTER_MAX = Duration.ofMinutes(5);

  static Answer taken(String text) {
    return new Answer(true, false, text, Duration.ZERO);
  }

  /** Some recipients have the message, and others may accept it later. */
  static Answer partlyTaken(String text) {
    return new Answer(true, true, text, Duration.ZERO);
  }

  /** Whether the message was delivered and needs no retry. */
  boolean isComplete() {
    return isTaken && !isWorthRepeating;
  }

  /** The same message would be refused again. */
  static Answer refused(String text) {
    return new Answer(false, false, text, Duration.ZERO);
  }

  /** It may go well later. */
  static Answer failed(String text) {
    return new Answer(false, true, text, Duration.ZERO);
  }

  /**
   * There was no answer. The exceptions of clients mostly have no message that people understand.
   */
  static Answer failed(Throwable failure) {
    List<Throwable> causes = Throwables.getCausalChain(failure);
    Throwable root = causes.getLast();
    if (root instanceof UnresolvedAddressException || root instanceof UnknownHostException) {
      return failed("there is no such host");
    }
    if (root instanceof CertPathBuilderException) {
      return failed(
          "its certificate is of no authority that is trusted (expected: one of the system or of tls.ca-file)");
    }
    if (causes.stream().anyMatch(ConnectException.class::isInstance)) {
      return failed("nobody listens there");
    }
    if (root instanceof HttpTimeoutException || root instanceof SocketTimeoutException) {
      return failed("the request timed out");
    }
    // Only these have messages that are known not to quote the other side.
    return causes.stream()
        .filter(cause -> cause instanceof SSLException || cause instanceof SocketException)
        .findFirst()
        .map(cause -> failed("connection failed: " + cause.getMessage()))
        .orElseGet(() -> failed("no valid response (" + root.getClass().getSimpleName() + ")"));
  }

  /** The same with what the header {@code Retry-After} says: seconds or a date (RFC 9110). */
  Answer retryAfter(String header, Instant now) {
    Duration asked = Comparators.max(Duration.ZERO, pause(header.strip(), now));
    return new Answer(isTaken, isWorthRepeating, text, Comparators.min(asked, RETRY_AFTER_MAX));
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

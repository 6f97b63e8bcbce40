package io.heliograph.alerting.delivery;

import com.google.common.base.Throwables;
import com.google.common.collect.Comparators;
import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertPathBuilderException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;

/**
 * The outcome of sending a message.
 *
 * @param text for people; it has no secret of ours
 * @param retryAfter how long the receiver wants to be left alone
 */
record Answer(boolean isTaken, boolean isWorthRepeating, String text, Duration retryAfter) {

  /** A receiver that asks for more is tried again all the same: somebody waits for an alert. */
  static final Duration RETRY_AFTER_MAX = Duration.ofMinutes(5);

  static Answer taken(String text) {
    return new Answer(true, false, text, Duration.ZERO);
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
    Throwable told = failure instanceof IOException ? failure : root;
    return failed(told.getMessage() == null ? told.toString() : told.getMessage().strip());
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

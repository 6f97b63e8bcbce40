package io.heliograph.alerting.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.MapMaker;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The rate limits of a server's receivers. Thread-safe.
 *
 * <p>A vendor limits a URL or a routing key, however many receivers use it. Forty teams that post
 * to one Slack channel therefore share one message per second. Each team stores that URL in a
 * secret of its own, so the values are compared, and not the names.
 */
public final class SendRates {
  private final LongSupplier nanoTime;
  private final long startNanos;

  /** An entry lasts as long as an outbox uses it. The keys are hashes, to keep no secret. */
  private final Map<HashCode, SendRate> byTarget = new MapMaker().weakValues().makeMap();

  public SendRates(DeliveryPolicy delivery) {
    this.nanoTime = delivery.nanoTime();
    this.startNanos = nanoTime.getAsLong();
  }

  /** The clock of the rates. It is never negative. */
  long elapsedNanos() {
    return nanoTime.getAsLong() - startNanos;
  }

  /** Empty if the receiver shares no limit. Reads its secrets, which can change at any time. */
  Optional<SendRate> shared(Destination destination) {
    try {
      return target(destination)
          .map(target -> Hashing.sha256().hashString(destination.getClass() + " " + target, UTF_8))
          .map(key -> byTarget.computeIfAbsent(key, _ -> SendRate.of(destination)));
    } catch (RuntimeException e) {
      // The request reads the same secrets, and reports the failure.
      return Optional.empty();
    }
  }

  /** Most mail relays have no limit, so one rate for all recipients would only delay them. */
  private static Optional<String> target(Destination destination) {
    return switch (destination) {
      case Destination.Slack _, Destination.Teams _ ->
          Optional.of(destination.address().expanded());
      case Destination.PagerDuty(var address, Secret key) ->
          Optional.of(address.expanded() + " " + key.value().strip());
      case Destination.Mail _, Destination.Webhook _, Destination.Alertmanager _ ->
          Optional.empty();
    };
  }
}

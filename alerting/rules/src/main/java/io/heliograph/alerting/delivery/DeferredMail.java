package io.heliograph.alerting.delivery;

import io.heliograph.alerting.message.NotificationMessage;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * The emails that some recipients have accepted and others have deferred. Their groups count as
 * notified, because a new message would reach the first recipients twice. Instead the same email is
 * retried, which {@link SmtpSender} sends only to the others. Confined to the outbox's thread.
 */
final class DeferredMail implements MessageSource {

  static final int MESSAGES_MAX = 10_000;
  static final Duration RETENTION = Duration.ofDays(1);

  /** The emails take turns in one place of the outbox, so that they cannot crowd out new ones. */
  private static final String GROUP_ID = "deferred";

  private record Retry(NotificationMessage message, long sinceNanos)
      implements PendingNotification {
    @Override
    public void onAccepted() {
      // The first attempt has been recorded.
    }

    @Override
    public void onFailed(String error) {
      // The outbox logs the error.
    }
  }

  private final Outbox outbox;
  private final SequencedMap<String, Retry> retries = new LinkedHashMap<>();

  DeferredMail(Outbox outbox) {
    this.outbox = outbox;
  }

  /** Must see the outcome of each message, because a group's newer message replaces its retry. */
  void onResult(NotificationMessage message, DeliveryResult result, long nowNanos) {
    Retry earlier = retries.remove(message.groupHash());
    boolean isRetry = earlier != null && earlier.message.equals(message);
    if (result.isRetryable() && (result.isAccepted() || isRetry)) {
      Retry retry = earlier != null && isRetry ? earlier : new Retry(message, nowNanos);
      if (nowNanos - retry.sinceNanos < RETENTION.toNanos() && retries.size() < MESSAGES_MAX) {
        retries.putLast(message.groupHash(), retry);
      } else {
        outbox.onDropped(1);
      }
    }
    if (retries.isEmpty()) {
      outbox.remove(this, GROUP_ID);
    } else {
      outbox.put(this, GROUP_ID, false, 1);
    }
  }

  @Override
  public Optional<PendingNotification> compose(List<String> groupIds) {
    return Optional.ofNullable(retries.firstEntry()).map(Map.Entry::getValue);
  }
}

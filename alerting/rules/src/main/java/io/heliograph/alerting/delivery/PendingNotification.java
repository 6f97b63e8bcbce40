package io.heliograph.alerting.delivery;

import io.heliograph.alerting.message.NotificationMessage;

/**
 * A pending message in an {@link Outbox}, with callbacks for its outcome. Called by the outbox's
 * thread.
 *
 * @param <P> the implementing type
 */
public interface PendingNotification<P> {

  /** Messages with the same key are delivered in order; others may overtake them. */
  String key();

  NotificationMessage message();

  /** Merges this message with an earlier one that has the same key. */
  P after(P earlier);

  /** Checked before each attempt. The message is discarded if this returns false. */
  boolean isWanted();

  /** Called when the message is discarded because it is no longer wanted. */
  default void onDiscarded() {}

  /** Called when the receiver has accepted the message. */
  void onAccepted();
}

package io.heliograph.alerting.delivery;

import io.heliograph.alerting.message.NotificationMessage;

/** A message that is about to be sent. The outbox's thread calls one of its two callbacks. */
public interface PendingNotification {

  NotificationMessage message();

  /** Called when the receiver has accepted the message. */
  void onAccepted();

  /**
   * Called when the receiver has not confirmed the message. It may have it nevertheless.
   *
   * @param error contains no secret, and no text that the receiver sent
   */
  void onFailed(String error);
}

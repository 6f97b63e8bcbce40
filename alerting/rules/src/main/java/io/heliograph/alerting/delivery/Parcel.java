package io.heliograph.alerting.delivery;

import io.heliograph.alerting.message.Message;

/**
 * A message that waits in an {@link Outbox}, with the reason for it. Called by the thread of that.
 *
 * @param <P> the type itself
 */
public interface Parcel<P> {

  /** Parcels of one key arrive in order; others may overtake them. */
  String key();

  Message message();

  /** One parcel that says what an earlier one of the key and this one say. */
  P after(P earlier);

  /** Asked before each attempt; what is not wanted any more is forgotten. */
  boolean isWanted();

  /** It was discarded because it was not wanted. */
  default void onDiscarded() {}

  /** The receiver has taken it. */
  void onTaken();
}

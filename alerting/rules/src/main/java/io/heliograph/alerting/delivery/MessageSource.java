package io.heliograph.alerting.delivery;

import java.util.List;
import java.util.Optional;

/** Builds messages at the moment when an {@link Outbox} can send them. Thread-safe. */
public interface MessageSource {

  /**
   * Returns one message with the current state of some groups, or nothing if none is due anymore.
   * The source must {@linkplain Outbox#remove remove} each group that is not due, both now and
   * after the outcome.
   */
  Optional<PendingNotification> compose(List<String> groupIds);
}

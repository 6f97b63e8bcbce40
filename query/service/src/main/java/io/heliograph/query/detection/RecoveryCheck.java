package io.heliograph.query.detection;

import io.heliograph.api.v1.FiredRule;
import io.heliograph.query.call.Call;

/** Finds alerts that still fire although their problem is over. Thread-safe. */
@FunctionalInterface
public interface RecoveryCheck {

  RecoveryCheck NONE = (_, _, _) -> false;

  /** False if the rule is unknown, or its data cannot be read. */
  boolean isRecovering(Call call, FiredRule rule, long unixNanos);
}

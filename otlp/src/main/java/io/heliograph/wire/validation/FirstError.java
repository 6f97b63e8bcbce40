package io.heliograph.wire.validation;

import org.jspecify.annotations.Nullable;

/** Holds the first validation error found in a message, if any. */
final class FirstError {
  private @Nullable Rejection reason;
  private String field = "";

  void clear() {
    reason = null;
    field = "";
  }

  /** Records an error in {@code field}, unless one is already recorded. */
  void note(Rejection reason, String field) {
    if (this.reason == null) {
      this.reason = reason;
      this.field = field;
    }
  }

  /** Copies the error of {@code outer}. */
  void copy(FirstError outer) {
    reason = outer.reason;
    field = outer.field;
  }

  @Nullable Rejection reason() {
    return reason;
  }

  String field() {
    return field;
  }
}

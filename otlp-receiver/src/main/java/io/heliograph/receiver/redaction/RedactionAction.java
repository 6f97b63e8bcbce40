package io.heliograph.receiver.redaction;

import java.util.Locale;

/** The action of a rule. If several rules match, the action that is listed first here wins. */
public enum RedactionAction {
  /** Removes the attribute or the matched text. */
  DROP,
  /** Replaces any value with a fixed string. */
  MASK,
  /** Replaces the value with a keyed hash, so that equal values stay equal within a tenant. */
  HASH;

  /** The action's name in rules and counts. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}

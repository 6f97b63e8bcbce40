package io.heliograph.retention;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The signal of a retention rule. */
public enum RuleSignal {
  TRACES,
  LOGS,
  METRICS;

  /** The name in documents and responses. */
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }

  static Optional<RuleSignal> of(String text) {
    return Stream.of(values()).filter(signal -> signal.text().equals(text)).findFirst();
  }
}

package io.heliograph.alerting.rulefile;

import io.heliograph.promql.syntax.Durations;
import io.heliograph.syntax.file.YamlMapping;
import java.time.Duration;
import java.util.Optional;

/** A field with a duration in the syntax of Prometheus. Thread-safe. */
public final class DurationField {

  private DurationField() {}

  /** The duration; empty if the field is absent. */
  public static Optional<Duration> read(YamlMapping fields, String name) {
    return fields
        .parsed(
            name,
            text -> text.equals("0") ? Optional.of(0L) : Durations.millis(text),
            "a duration such as 5m")
        .map(Duration::ofMillis);
  }
}

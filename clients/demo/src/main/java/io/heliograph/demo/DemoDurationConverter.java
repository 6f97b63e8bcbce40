package io.heliograph.demo;

import io.heliograph.syntax.GoDuration;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a duration such as 90s, 5m or 1h. */
final class DemoDurationConverter implements ITypeConverter<Duration> {

  @Override
  public Duration convert(String text) {
    long nanos = GoDuration.nanos(text).orElse(-1);
    if (nanos < 0) {
      throw new TypeConversionException(
          "time: " + text + " (expected: a duration such as 90s, 5m or 1h)");
    }
    return Duration.ofNanos(nanos);
  }
}

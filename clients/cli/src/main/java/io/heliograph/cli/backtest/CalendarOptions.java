package io.heliograph.cli.backtest;

import io.heliograph.api.v1.TenantCalendar;
import io.heliograph.cli.option.Notices;
import io.heliograph.detection.calendar.BusinessCalendar;
import io.heliograph.detection.calendar.Closure;
import io.heliograph.detection.calendar.ICalendarFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options that replace the calendar of a backtest. */
final class CalendarOptions {

  @Option(
      names = "--calendar",
      paramLabel = "FILE",
      description =
          "holidays and short days, as an iCalendar file (default: the server's, or DIR/calendar.ics)")
  private @Nullable Path file;

  @Option(
      names = "--time-zone",
      paramLabel = "ZONE",
      converter = ZoneConverter.class,
      description = "such as America/New_York (default: the calendar's)")
  private @Nullable ZoneId zone;

  static BusinessCalendar of(TenantCalendar message) {
    return new BusinessCalendar(
        BusinessCalendar.parseZone(message.getTimeZone()),
        message.getDaysList().stream()
            .map(day ->
                Closure.parse(
                    day.getDate(), day.getClosedFrom(), day.getClosedUntil(), day.getName()))
            .toList());
  }

  /** Uses the calendar among the feature files unless another was given. */
  void useDirectory(Path directory) {
    Path bundled = directory.resolve("calendar.ics");
    file = file == null && Files.exists(bundled) ? bundled : file;
  }

  /**
   * Applies the options to the calendar of the data's source.
   *
   * @param unixSeconds the time of the data, around which recurring events are expanded
   * @throws FeatureFileException if the file is invalid
   */
  BusinessCalendar apply(BusinessCalendar sourceCalendar, long unixSeconds, Notices notices)
      throws IOException {
    ZoneId chosen = zone == null ? sourceCalendar.zone() : zone;
    if (file == null) {
      return new BusinessCalendar(chosen, sourceCalendar.closures());
    }
    boolean hasExplicitZone = zone != null || !chosen.equals(BusinessCalendar.UTC.zone());
    try (InputStream in = Files.newInputStream(file)) {
      ICalendarFile read =
          ICalendarFile.parse(
              in.readNBytes(ICalendarFile.BYTES_MAX + 1),
              hasExplicitZone ? Optional.of(chosen) : Optional.empty(),
              LocalDate.ofInstant(Instant.ofEpochSecond(unixSeconds), ZoneOffset.UTC));
      read.warnings().forEach(notices::print);
      return read.calendar();
    } catch (IllegalArgumentException e) {
      throw new FeatureFileException(file, e);
    }
  }

  /** Parses the name of a time zone. */
  static final class ZoneConverter implements ITypeConverter<ZoneId> {

    @Override
    public ZoneId convert(String text) {
      try {
        return BusinessCalendar.parseZone(text);
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(String.valueOf(e.getMessage()));
      }
    }
  }
}

package io.heliograph.cli;

import com.google.protobuf.ByteString;
import io.heliograph.api.v1.CalendarDay;
import io.heliograph.api.v1.SetCalendarRequest;
import io.heliograph.api.v1.SetCalendarResponse;
import io.heliograph.api.v1.TenantCalendar;
import io.heliograph.cli.document.Author;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.view.DetectionView;
import io.heliograph.client.HeliographClient;
import io.heliograph.detection.calendar.ICalendarFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code heliograph calendar [ACTION VALUE]}. */
@Command(
    name = "calendar",
    description = "Shows or changes the time zone, holidays and short days of anomaly detection.")
final class CalendarCommand extends ServerCommand {

  /** A change of the calendar. */
  enum CalendarAction {
    IMPORT,
    ZONE,
    ADD,
    REMOVE;

    /** Returns the name used on the command line. */
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  @Mixin private final Author author = new Author();

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "ACTION",
      description = {
        "import FILE: add the days of an iCalendar (.ics) file",
        "zone ZONE: set the time zone, such as America/New_York",
        "add DATE: add a holiday, or with --from a short day",
        "remove DATE: remove a day"
      })
  private @Nullable CalendarAction action;

  @Parameters(index = "1", arity = "0..1", paramLabel = "VALUE", description = "see ACTION")
  private String value = "";

  @Option(names = "--time-zone", paramLabel = "ZONE", description = "also set the time zone")
  private String zone = "";

  @Option(names = "--name", paramLabel = "TEXT", description = "add: the name of the day")
  private String name = "";

  @Option(names = "--from", paramLabel = "HH:MM", description = "add: closed from this local time")
  private String from = "";

  @Option(
      names = "--until",
      paramLabel = "HH:MM",
      description = "add: closed until this local time")
  private String until = "";

  @Option(names = "--replace", description = "remove all other days")
  private boolean replaces;

  @Option(names = "--dry-run", description = "show the result without storing it")
  private boolean isDryRun;

  CalendarCommand(Environment environment) {
    super(environment);
  }

  @Override
  public Integer call() {
    if (action != null && value.isEmpty()) {
      throw usageError("'" + action + "' requires a value; see --help");
    }
    if (action == null && (!zone.isEmpty() || replaces)) {
      throw usageError("no action given; to set the time zone, use 'calendar zone ZONE'");
    }
    try (HeliographClient client = server.connect(author.name())) {
      TenantCalendar calendar = client.calendar();
      if (action != null) {
        SetCalendarResponse changed =
            client.detectionService().setCalendar(request(action, calendar));
        changed.getWarningsList().forEach(output.notices()::print);
        calendar = changed.getCalendar();
      }
      TenantCalendar shown = calendar;
      output.print(List.of(shown), page -> DetectionView.print(shown, page));
      return ExitStatus.FOUND;
    }
  }

  private SetCalendarRequest request(CalendarAction chosen, TenantCalendar current) {
    boolean targetsDate = chosen == CalendarAction.ADD || chosen == CalendarAction.REMOVE;
    List<CalendarDay> others =
        current.getDaysList().stream()
            .filter(day -> !(targetsDate && day.getDate().equals(value)))
            .toList();
    SetCalendarRequest.Builder request =
        SetCalendarRequest.newBuilder()
            .setTimeZone(zone)
            .setValidateOnly(isDryRun)
            .addAllDays(replaces ? List.of() : others);
    switch (chosen) {
      case IMPORT -> request.setIcalendar(file());
      case ZONE -> request.setTimeZone(value);
      case ADD ->
          request
              .addDaysBuilder()
              .setDate(value)
              .setName(name)
              .setClosedFrom(from)
              .setClosedUntil(until);
      case REMOVE -> {
        if (others.size() == current.getDaysCount()) {
          throw usageError("the calendar has no day '" + value + "'");
        }
      }
    }
    return request.build();
  }

  /** Reads one byte more than the limit, so that the server reports a file that is too large. */
  private ByteString file() {
    try (InputStream in = Files.newInputStream(Path.of(value))) {
      ByteString content = ByteString.copyFrom(in.readNBytes(ICalendarFile.BYTES_MAX + 1));
      if (content.isEmpty()) {
        throw usageError(value + " is empty");
      }
      return content;
    } catch (IOException e) {
      throw usageError("cannot read " + value + ": " + e);
    }
  }

  private ParameterException usageError(String message) {
    return rejection(message);
  }
}

package io.heliograph.cli.backtest;

import io.heliograph.detection.Incident;
import io.heliograph.detection.ServiceAlert;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** Writes the results of a replay as CSV. The close time of anything still open is empty. */
final class ReplayFiles {

  private ReplayFiles() {}

  static void writeAlerts(Path file, List<ServiceAlert> alerts) throws IOException {
    StringBuilder text = new StringBuilder("unix_seconds_open,unix_seconds_close,service\n");
    for (ServiceAlert alert : alerts) {
      text.append(times(alert.openedUnixSeconds(), alert.closedUnixSeconds()))
          .append(alert.service())
          .append('\n');
    }
    Files.writeString(file, text);
  }

  static void writeIncidents(Path file, List<ReplayedCause> causes) throws IOException {
    StringBuilder text =
        new StringBuilder(
            "unix_seconds_open,unix_seconds_close,root_cause,evidence,services,source,suspects\n");
    for (ReplayedCause cause : causes) {
      Incident incident = cause.incident();
      String services =
          incident.alerts().stream()
              .map(ServiceAlert::service)
              .distinct()
              .collect(Collectors.joining(";"));
      text.append(times(incident.openedUnixSeconds(), incident.closedUnixSeconds()))
          .append(
              String.join(
                  ",",
                  field(cause.service()),
                  field(cause.evidence()),
                  field(services),
                  cause.source().text(),
                  field(String.join(";", cause.suspects()))))
          .append('\n');
    }
    Files.writeString(file, text);
  }

  private static String times(long opened, long closed) {
    return opened + "," + (closed > 0 ? closed : "") + ",";
  }

  private static String field(String text) {
    boolean isPlain = text.chars().noneMatch(letter -> ",\"\r\n".indexOf(letter) >= 0);
    return isPlain ? text : '"' + text.replace("\"", "\"\"") + '"';
  }
}

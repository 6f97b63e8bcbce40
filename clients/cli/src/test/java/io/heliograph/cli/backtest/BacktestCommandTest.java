package io.heliograph.cli.backtest;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.cli.Console;
import io.heliograph.cli.option.ExitStatus;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BacktestCommandTest {

  private static final String HEADER =
      "unix_seconds,service,operation,spans,errors,sum_log_millis\n";

  /** A Monday. */
  private static final long START = 1_796_601_600L;

  private static final int DAY = 86_400;

  @TempDir private Path directory;
  private final Console console = new Console();
  private Path alerts = Path.of("");

  @BeforeEach
  void nameAlerts() {
    alerts = directory.resolve("alerts.csv");
  }

  @AfterEach
  void close() {
    console.close();
  }

  private int backtest() {
    return console.runAlone(
        "backtest", "--features", directory.toString(), "--alerts", alerts.toString());
  }

  /** An operation whose calls all fail for ten minutes in the last of sixteen days. */
  @Test
  @Tag("slow")
  void failingOperation_isAnAlertOfItsService() throws IOException {
    long fault = START + 15 * DAY + 36_000;
    StringBuilder features = new StringBuilder(HEADER);
    for (long now = START; now < START + 16 * DAY; now += 10) {
      long errors = now >= fault && now < fault + 600 ? 50 : 0;
      features.append(now).append(",shop,\"GET /a,b\",100,").append(errors).append(",300.5\n");
    }
    write("features.csv.gz", features.toString());

    assertThat(backtest()).as(console.err()).isEqualTo(ExitStatus.FOUND);

    assertThat(console.out()).startsWith("alerts: 1, in ");
    String[] lines = Files.readString(alerts).split("\n", -1);
    assertThat(lines[0]).isEqualTo("unix_seconds_open,unix_seconds_close,service");
    String[] alert = lines[1].split(",", -1);
    assertThat(Long.parseLong(alert[0])).isBetween(fault, fault + 50);
    assertThat(Long.parseLong(alert[1])).isBetween(fault + 600, fault + 1_500);
    assertThat(alert[2]).isEqualTo("shop");
    assertThat(lines).hasSize(3);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1796601605,shop,buy,1,0,2 | line 2: '1796601605,shop,buy,1,0,2' (expected: a Unix time",
        "1796601600,shop,1,0,2 | (expected: unix_seconds,service,operation,spans,errors,",
        "1796601600,shop,buy,one,0,2 | (expected: unix_seconds,service,operation,spans,errors,",
        "1796601600,shop,buy,1,2,2 | (expected: spans, no more errors than spans, and",
        "1796601600,shop,buy,1,0,NaN | (expected: spans, no more errors than spans, and"
      })
  void invalidLine_isNamedInTheError(String line, String message) throws IOException {
    write("features.csv.gz", HEADER + line + "\n");
    assertThat(backtest()).isEqualTo(ExitStatus.FAILED);
    assertThat(console.err()).contains("features.csv.gz, line 2: ").contains(message);
    assertThat(alerts).doesNotExist();
  }

  @Test
  void linesOutOfOrder_areRejected() throws IOException {
    write("features.csv.gz", HEADER + START + ",a,b,1,0,2\n" + (START - 10) + ",a,b,1,0,2\n");
    assertThat(backtest()).isEqualTo(ExitStatus.FAILED);
    assertThat(console.err()).contains("line 3").contains("lines sorted by time");
  }

  @Test
  void missingAndUnrecognizedFiles_areNamedInTheError() throws IOException {
    assertThat(backtest()).isEqualTo(ExitStatus.FAILED);
    assertThat(console.err()).contains("no such file: ").contains("features.csv.gz");

    Files.writeString(directory.resolve("features.csv"), "time,value\n");
    assertThat(backtest()).isEqualTo(ExitStatus.FAILED);
    assertThat(console.err()).contains("line 1: 'time,value' (expected: 'unix_seconds,service,");
  }

  /** Two days of two services. The callee logs a new error at noon of the second day. */
  @Test
  void incidents_nameTheirRootCause_fromFilesWithAllSignals() throws IOException {
    long fault = START + DAY + 43_200;
    StringBuilder features = new StringBuilder(HEADER.strip() + ",role,detail\n");
    for (long now = START; now < START + 2 * DAY; now += 10) {
      boolean isFaulty = now >= fault && now < fault + 600;
      features.append(now + ",shop,buy,100," + (isFaulty ? 50 : 0) + ",300.5,,-7:10 80 10\n");
      features.append(now + ",cart,get,100,0,200.5,,-8:10 80 10\n");
      features.append(now + ",cart,heap,0,0,0,resource,0.5\n");
      features.append(isFaulty ? now + ",cart,full, * items,5,0,0,error_pattern,\n" : "");
    }
    write("features.csv.gz", features.toString());
    Files.writeString(directory.resolve("calls.csv"), "caller,callee\nshop,cart\n");
    Path incidents = directory.resolve("incidents.csv");

    assertThat(
            console.runAlone(
                "backtest",
                "--features",
                directory.toString(),
                "--incidents",
                incidents.toString()))
        .as(console.err())
        .isEqualTo(ExitStatus.FOUND);

    assertThat(Files.readAllLines(incidents))
        .hasSize(2)
        .last()
        .asString()
        .endsWith(",cart,\"error_pattern surge: full, * items\",cart;shop,detector,cart");
    assertThat(console.out()).contains("root cause", "cart", "Source detector:");
  }

  @Test
  @Tag("slow")
  void calendarBesideTheFeatures_suppressesHolidayAlerts() throws IOException {
    StringBuilder features = new StringBuilder(HEADER);
    for (long now = START; now < START + 4 * DAY; now += 10) {
      features.append((now - START) / DAY == 2 ? "" : now + ",shop,buy,100,0,300.5\n");
    }
    write("features.csv.gz", features.toString());
    assertThat(backtest()).isEqualTo(ExitStatus.FOUND);
    assertThat(Files.readAllLines(alerts)).hasSizeGreaterThan(1);

    Files.writeString(
        directory.resolve("calendar.ics"),
        "BEGIN:VCALENDAR\nBEGIN:VEVENT\nDTSTART:20261209\nEND:VEVENT\nEND:VCALENDAR\n");
    assertThat(backtest()).isEqualTo(ExitStatus.FOUND);
    assertThat(Files.readAllLines(alerts)).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"guess,''", "resource,''", "'',-7:1 -1", "'',x"})
  void invalidRoleOrDetail_isNamedInTheError(String role, String detail) throws IOException {
    write(
        "features.csv.gz",
        HEADER.strip() + ",role,detail\n" + START + ",a,b,1,0,2," + role + "," + detail);

    assertThat(backtest()).isEqualTo(ExitStatus.FAILED);
    assertThat(console.err()).contains("line 2", "a known role");
  }

  private void write(String name, String text) throws IOException {
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(directory.resolve(name)))) {
      out.write(text.getBytes(StandardCharsets.UTF_8));
    }
  }
}

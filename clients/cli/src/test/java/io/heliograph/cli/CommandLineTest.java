package io.heliograph.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.heliograph.api.v1.CorrelationServiceGrpc;
import io.heliograph.api.v1.LogServiceGrpc;
import io.heliograph.api.v1.TailLogsResponse;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.text.Terminal;
import io.heliograph.testkit.UnusedPort;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Tests usage errors and exit codes. */
@Timeout(60)
class CommandLineTest {

  private final Console console = new Console();

  @AfterEach
  void close() {
    console.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "logs --limit 0 | '0' (expected: 1 to 1000000)",
        "logs --limt 3 | '--limt'",
        "logs --follow --since 5m | --follow starts now and cannot be combined with --since",
        "logs --since soon | since: 'soon' (expected: a duration before now such as 15m",
        "changes --since 1m --until 2m | since: '1m' (expected: before the end",
        "metrics up --step 0s | '0s' (expected: a duration",
        "explain a --against b --like-operations | needs a TraceQL query",
        "explain {} --like-operations | and --against",
        "services -o xml | 'xml'",
        "services -o otlp | output: 'otlp' (expected: table or json",
        "services --server nowhere | 'nowhere' (expected: HOST:PORT, or a URL with http or https)",
        "services --server ftp://a:1 | 'ftp://a:1' (expected: HOST:PORT",
        "services --tenant é | tenant: 'é' (expected: printable ASCII",
        "trace | 'ID'",
        "unknown | 'unknown'"
      })
  void mistake_is_one_line_and_exit_status_2(String arguments, String expectedError) {
    assertThat(console.runAlone(arguments.split(" ", -1))).isEqualTo(ExitStatus.WRONG_USAGE);
    assertThat(console.err().lines())
        .singleElement()
        .asString()
        .contains(expectedError)
        .endsWith("--help shows the usage");
    assertThat(console.out()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "trace",
        "traces",
        "logs",
        "metrics",
        "hosts",
        "pods",
        "clocks",
        "latency",
        "services",
        "dependencies",
        "changes",
        "errors",
        "incidents",
        "detection",
        "explain",
        "compare",
        "correlate",
        "patterns",
        "plan",
        "retention",
        "servers",
        "shards",
        "slos",
        "usage",
        "limits",
        "slow-queries"
      })
  void help_of_a_command_names_its_options_and_fits_a_screen(String command) {
    assertThat(console.run(command, "--help")).isZero();
    assertThat(console.out())
        .contains("Usage: heliograph " + command)
        .contains("--server=HOST:PORT")
        .contains("--output=FORMAT")
        .contains("HELIOGRAPH_URL");
    assertThat(console.outLines())
        .hasSizeLessThanOrEqualTo(40)
        .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80));
    assertThat(console.err()).isEmpty();
  }

  @Test
  void unreachable_server_gives_one_line_with_a_hint() throws IOException {
    try (UnusedPort port = UnusedPort.reserve()) {
      String address = "127.0.0.1:" + port.number();

      assertThat(console.runAlone("services", "--server", "http://" + address + "/"))
          .isEqualTo(ExitStatus.FAILED);
      assertThat(console.err().lines())
          .singleElement()
          .asString()
          .startsWith("cannot connect to " + address + " (start a server with");
    }
  }

  @Test
  void rejections_of_the_server_are_one_line_with_their_status() {
    assertThat(console.run("changes")).isEqualTo(ExitStatus.FAILED);
    assertThat(console.err())
        .startsWith("the server at 127.0.0.1:4319 does not support this request");

    console.api.fail(
        CorrelationServiceGrpc.getGetChangesMethod(),
        Status.INVALID_ARGUMENT.withDescription("limit: 900 (expected: 1 to 100)"));
    assertThat(console.run("changes")).isEqualTo(ExitStatus.WRONG_USAGE);
    assertThat(console.err()).isEqualTo("limit: 900 (expected: 1 to 100)\n");

    console.api.fail(
        CorrelationServiceGrpc.getCorrelateMethod(),
        Status.NOT_FOUND.withDescription("no such trace\u001b[2J"));
    assertThat(console.run("trace", SampleTelemetry.TRACE_ID)).isEqualTo(ExitStatus.NOT_FOUND);
    assertThat(console.err()).isEqualTo("no such trace\\u001b[2J\n");
  }

  /** As with {@code | head -1}: the command exits and cancels its call. */
  @Test
  void closed_output_cancels_the_call() throws InterruptedException {
    console.api.answerWithoutEnd(
        LogServiceGrpc.getTailLogsMethod(),
        TailLogsResponse.newBuilder().setBatch(SampleTelemetry.logs(1)).build());
    CommandLine commandLine =
        HeliographCli.commandLine(
            new Environment(
                Terminal.NONE,
                () -> Console.NOW,
                _ -> Optional.empty(),
                (address, options, credentials) -> console.api.client(options)));
    commandLine.setOut(
        new PrintWriter(
            new OutputStream() {
              @Override
              public void write(int b) throws IOException {
                throw new IOException("Broken pipe");
              }
            },
            false,
            StandardCharsets.UTF_8));

    assertThat(commandLine.execute("logs", "--follow")).isEqualTo(ExitStatus.OUTPUT_CLOSED);
    console.api.awaitCancellation();
  }
}

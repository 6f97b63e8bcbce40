package io.heliograph.cli.completion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.heliograph.api.v1.AttributeKey;
import io.heliograph.api.v1.ListAttributeKeysResponse;
import io.heliograph.api.v1.ListServicesResponse;
import io.heliograph.api.v1.Service;
import io.heliograph.api.v1.TraceServiceGrpc;
import io.heliograph.cli.Console;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the scripts in their shells against a fake heliograph; missing shells are skipped. */
@Timeout(60)
class CompletionScriptTest {

  private static final String STUB =
      """
      #!/bin/sh
      [ "$1 $2 $3" = 'complete logs --' ] || exit 1
      printf 'service:ledger\\nservice:shop\\nseverity:\\n' | grep "^$4"
      """;

  private final Console console = new Console();

  @TempDir Path directory;

  @BeforeEach
  void writeProgram() throws IOException {
    Path program = Files.writeString(directory.resolve("heliograph"), STUB);
    assertThat(program.toFile().setExecutable(true)).isTrue();
  }

  @AfterEach
  void close() {
    console.close();
  }

  private List<String> shell(String... command) throws IOException, InterruptedException {
    assumeThat(Path.of("/usr/bin", command[0])).exists();
    ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
    builder.environment().merge("PATH", directory.toString(), (path, own) -> own + ":" + path);
    Process process = builder.redirectErrorStream(true).start();
    process.getOutputStream().close();
    String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(out).isZero();
    return out.lines().toList();
  }

  private Path script(String shell) throws IOException {
    assertThat(console.run("completion", shell)).isZero();
    return Files.writeString(directory.resolve("completion." + shell), console.out());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "heliograph trac | trace traces",
        "heliograph trace --crit | --critical-path",
        "heliograph logs serv | service:ledger service:shop",
        "heliograph logs service:le | ledger",
        "heliograph logs -o j | json"
      })
  @Tag("slow")
  void bash_completes_commands_options_and_values_from_the_server(String line, String completed)
      throws Exception {
    // Bash treats the colon as a separate word.
    String words = line.replace(":", " : ");
    String test =
        "source "
            + script("bash")
            + "; COMP_LINE='"
            + line
            + "'; COMP_POINT=${#COMP_LINE}; COMP_WORDS=("
            + words
            + "); COMP_CWORD=$((${#COMP_WORDS[@]} - 1)); compopt() { :; }; _heliograph;"
            + " echo \"${COMPREPLY[@]}\"";

    assertThat(shell("bash", "-c", test)).containsExactly(completed);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "heliograph trac | trace traces",
        "heliograph trace --crit | --critical-path",
        "heliograph logs service: | service:ledger service:shop"
      })
  @Tag("slow")
  void fish_completes_the_same(String line, String completed) throws Exception {
    String test =
        "source "
            + script("fish")
            + "; complete -C '"
            + line
            + "' | string split -f 1 \\t | string join ' '; true";

    assertThat(shell("fish", "-N", "-c", test)).containsExactly(completed);
  }

  @ParameterizedTest
  @ValueSource(strings = {"bash", "zsh"})
  void script_has_valid_syntax(String shell) throws Exception {
    assertThat(shell(shell, "-n", script(shell).toString())).isEmpty();
  }

  @Test
  void server_is_queried_for_services_and_attributes() {
    console
        .api
        .answer(
            TraceServiceGrpc.getListServicesMethod(),
            ListServicesResponse.newBuilder()
                .addServices(Service.newBuilder().setName("shop"))
                .addServices(Service.newBuilder().setName("ledger"))
                .build())
        .answer(
            TraceServiceGrpc.getListAttributeKeysMethod(),
            ListAttributeKeysResponse.newBuilder()
                .addKeys(AttributeKey.newBuilder().setKey("http.route"))
                .build());

    assertThat(console.run("complete", "changes", "--", "")).isZero();
    assertThat(console.outLines()).containsExactly("ledger", "shop");

    assertThat(console.run("complete", "traces", "--", "h")).isZero();
    assertThat(console.outLines()).containsExactly("http.route=");
  }
}

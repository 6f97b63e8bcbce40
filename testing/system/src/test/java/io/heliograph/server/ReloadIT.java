package io.heliograph.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** SIGHUP to a real process. */
class ReloadIT {
  @TempDir Path directory;

  /** The launcher and nohup start the JVM with the signal ignored. */
  @ParameterizedTest
  @ValueSource(strings = {"trap - HUP", "trap '' HUP"})
  void hangup_reloadsFiles_andNamesChangedSettings(String trap) throws Exception {
    writeFiles("first");
    String settings =
        """
        data-dir: %1$s/data
        otlp-grpc-address: 127.0.0.1:0
        otlp-http-address: 127.0.0.1:0
        query-address: 127.0.0.1:0
        warm-up: false
        rules.files: %1$s/rules.yaml
        dashboards.files: %1$s/board.json
        """
            .formatted(directory);
    Path config = Files.writeString(directory.resolve("config.yaml"), settings);
    List<String> command = new ArrayList<>(List.of("sh", "-c", trap + "; exec \"$@\"", "sh"));
    command.addAll(
        QuickJava.open(directory.resolve("java")).command(Heliograph.class, "--config=" + config));
    Process server =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("out").toFile())
            .start();
    try {
      await()
          .pollInterval(Duration.ofMillis(10))
          .atMost(Duration.ofMinutes(2))
          .until(() -> Files.exists(directory.resolve("data/LOCK")));
      Programs.signal(server, "HUP");
      awaitOutput("SIGHUP: reloaded certificates, rule files, dashboards; no setting has changed");
      awaitOutput("stored version 1 of");

      writeFiles("other");
      Files.writeString(config, settings + "logs.retention: 9d\n");
      Programs.signal(server, "HUP");
      String output = awaitOutput("these changed settings need a restart: logs.retention");
      assertThat(output).contains("stored version 2 of");
      assertThat(rules(output)).contains("other");

      Files.writeString(directory.resolve("rules.yaml"), "groups: 7");
      Files.writeString(config, settings + "logs.max-size: 100\n");
      Programs.signal(server, "HUP");
      assertThat(awaitOutput("a restart would fail: logs.max-size: '100'"))
          .contains("reloaded certificates, dashboards; the previous rule files stay in use");
      assertThat(rules(output)).contains("other");

      server.destroy();
      assertThat(server.waitFor()).isZero();
    } finally {
      var _ = server.destroyForcibly().waitFor();
    }
  }

  /** Keeps the sizes and times, so that the periodic checks see no change. */
  private void writeFiles(String name) throws IOException {
    String rules = "groups: [{name: g, rules: [{record: %s, expr: vector(1)}]}]".formatted(name);
    for (List<String> file :
        List.of(
            List.of("rules.yaml", rules), List.of("board.json", "{\"title\": \"" + name + "\"}"))) {
      Path next = Files.writeString(directory.resolve("next"), file.getLast());
      Files.setLastModifiedTime(next, FileTime.fromMillis(1000));
      Files.move(next, directory.resolve(file.getFirst()), StandardCopyOption.ATOMIC_MOVE);
    }
  }

  private String awaitOutput(String text) throws IOException {
    Path output = directory.resolve("out");
    await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(() -> assertThat(Files.readString(output)).contains(text));
    return Files.readString(output);
  }

  private static String rules(String output) throws Exception {
    Matcher port = Pattern.compile("\\bquery\\W+(\\d+)").matcher(output);
    assertThat(port.find()).isTrue();
    int number = Integer.parseInt(port.group(1));
    try (ServerClient client = new ServerClient(number, number, number, "default")) {
      return client.get("/prometheus/api/v1/rules").body();
    }
  }
}

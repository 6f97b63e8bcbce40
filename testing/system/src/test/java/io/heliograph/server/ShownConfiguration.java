package io.heliograph.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.heliograph.testkit.Repository;
import java.io.IOException;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * A YAML file from the "Send data" page, for a port with all security options enabled. Immutable.
 */
record ShownConfiguration(String text) {

  /**
   * @param file the name of a file in ui/src/home/commands
   */
  static ShownConfiguration of(String file, int port) throws IOException, InterruptedException {
    Process shown =
        new ProcessBuilder(
                "sh",
                Repository.resolve("clients/shown.sh").toString(),
                file,
                "https://localhost:" + port,
                "token",
                "tls",
                "certificate")
            .redirectErrorStream(true)
            .start();
    String text = new String(shown.getInputStream().readAllBytes(), UTF_8);
    assertThat(shown.waitFor()).as(text).isZero();
    return new ShownConfiguration(text);
  }

  /** With a value in the place of something that it has. */
  ShownConfiguration with(String place, Object value) {
    assertThat(text).contains(place);
    return new ShownConfiguration(text.replace(place, value.toString()));
  }

  JsonNode tree() {
    return new ObjectMapper()
        .valueToTree(new Load(LoadSettings.builder().build()).loadFromString(text));
  }
}

package io.heliograph.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.release.CommandForms;
import io.heliograph.testkit.release.ReleasedNames;
import java.io.IOException;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Checks that released commands and flags remain available. */
class ReleasedCommandsTest {

  @Test
  void every_released_option_is_unchanged() throws IOException {
    SortedMap<String, String> forms = CommandForms.of(new CommandLine(Heliograph.class));
    forms.putAll(CommandForms.of(new CommandLine(Verify.class)));
    assertThat(ReleasedNames.lost("commands.txt", forms)).isEmpty();
  }
}

package io.heliograph.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.cli.option.Environment;
import io.heliograph.testkit.release.CommandForms;
import io.heliograph.testkit.release.ReleasedNames;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Scripts written for a released CLI keep working. */
class ReleasedCommandsTest {

  @Test
  void every_released_command_and_option_is_unchanged() throws IOException {
    assertThat(
            ReleasedNames.lost(
                "commands.txt",
                CommandForms.of(HeliographCli.commandLine(Environment.ofProcess()))))
        .isEmpty();
  }
}

package io.heliograph.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.release.CommandForms;
import io.heliograph.testkit.release.ReleasedNames;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Scripts written for a released demo keep working. */
class ReleasedOptionsTest {

  @Test
  void every_released_option_is_unchanged() throws IOException {
    assertThat(ReleasedNames.lost("commands.txt", CommandForms.of(new CommandLine(Demo.class))))
        .isEmpty();
  }
}

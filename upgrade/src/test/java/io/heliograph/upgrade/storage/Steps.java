package io.heliograph.upgrade.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.file.FileLinks;
import io.heliograph.upgrade.Conversion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Applies one conversion in a test. */
final class Steps {

  private Steps() {}

  /** Checks that the conversion has that many steps, runs them, and checks that none is left. */
  static void run(Conversion conversion, Path root, int count) throws IOException {
    var steps = conversion.find(root);
    assertThat(steps).hasSize(count);
    for (Conversion.Step step : steps) {
      Path replacement = root.resolve("replacement");
      step.writer().write(replacement);
      FileLinks.deleteTree(step.target());
      if (Files.exists(replacement)) {
        Files.move(replacement, step.target());
      }
    }
    assertThat(conversion.find(root)).isEmpty();
  }
}

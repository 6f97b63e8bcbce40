package io.heliograph.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.blocker.Remedy;
import io.heliograph.testkit.Repository;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

class TroubleshootingDocumentationTest {

  @Test
  void everyRemedy_endsARowOfTheManual() throws IOException {
    String page = Files.readString(Repository.resolve("docs/troubleshooting.md")).replace("`", "");

    assertThat(Remedy.values())
        .filteredOn(remedy -> !page.contains("| " + remedy.text() + " |"))
        .isEmpty();
  }
}

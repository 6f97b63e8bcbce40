package io.heliograph.alerting.rulefile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FilePatternTest {

  @TempDir Path directory;

  @Test
  void configMap_hasEachFileOnce_andNoDirectory() throws IOException {
    Path version = directory.resolve("..2026_12_24_09_30_00.1");
    Files.createFile(Files.createDirectories(version.resolve("team")).resolve("b.yml"));
    Files.createFile(version.resolve("a.yml"));
    Files.createSymbolicLink(directory.resolve("..data"), directory.relativize(version));
    Files.createSymbolicLink(directory.resolve("a.yml"), Path.of("..data/a.yml"));
    Files.createSymbolicLink(directory.resolve("team"), Path.of("..data/team"));

    assertThat(FilePattern.find(directory + "/*")).containsExactly(directory.resolve("a.yml"));
    assertThat(FilePattern.find(directory + "/*/*.yml"))
        .containsExactly(directory.resolve("team/b.yml"));
    assertThat(FilePattern.find(directory + "/*/b.yml"))
        .containsExactly(directory.resolve("team/b.yml"));
    assertThat(FilePattern.find(directory + "/..data/*"))
        .containsExactly(directory.resolve("..data/a.yml"));
    assertThat(FilePattern.find(directory + "/missing/*")).isEmpty();
  }
}

package io.heliograph.bench.pattern;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GroupingScoreTest {

  @TempDir private Path directory;

  @Test
  void splitAndMixedGroups_areBothWrong() throws IOException {
    Files.writeString(
        Files.createDirectory(directory.resolve("Shop")).resolve("Shop_2k.log_structured.csv"),
        """
        LineId,Content,EventId
        1,"sold 1, ""gift"" wrap",exact
        2,exit code 0,mixed-a
        3,"sold 2, ""gift"" wrap",exact
        4,exit code 1,mixed-b
        5,exit code 2,mixed-b
        6,cache is cold,split
        7,cache was emptied by hand,split
        8,cache is cold,split
        """);
    List<List<String>> groups = new LoghubSample("Shop", 0).readGroups(directory, false);

    assertThat(groups.getFirst()).containsExactly("sold 1, \"gift\" wrap", "sold 2, \"gift\" wrap");
    assertThat(GroupingScore.measure(groups, directory.resolve("index")))
        .isEqualTo(new GroupingScore(25, 37.5, 4));
  }
}

package io.heliograph.bench.result;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.bench.result.RunEnvironment.Fact;
import io.heliograph.testkit.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReadmeTableTest {

  @TempDir private Path copy;

  @BeforeEach
  void copyReadmeAndResults() throws IOException {
    Files.copy(Repository.resolve("README.md"), copy.resolve("README.md"));
    Path results = Files.createDirectories(copy.resolve(ReadmeTable.RESULTS));
    try (Stream<Path> files = Files.list(Repository.resolve(ReadmeTable.RESULTS))) {
      for (Path file : files.toList()) {
        Files.copy(file, results.resolve(file.getFileName()));
      }
    }
  }

  @Test
  void readme_showsThePublishedResults() throws IOException {
    assertThat(Files.readString(Repository.resolve("README.md")))
        .as("README.md is stale: run ./heliograph bench readme")
        .isEqualTo(new ReadmeTable(copy).readme());
    assertThat(Files.readString(Repository.resolve(ReadmeTable.CHART)))
        .isEqualTo(new ReadmeTable(copy).chart());
  }

  @Test
  void resultOfAnotherRun_addsItsConditions_andShowsBadAndMissingFigures() throws IOException {
    publish("spike", "1.95", Figure.of("Heliograph", "lost", 5120, "items"));

    assertThat(new ReadmeTable(copy).readme())
        .contains(
            "**5,120** acknowledged items are lost; no time was measured for the first alert;")
        .contains("; and on 2 busy cores of Abacus, at commit 01234567-dirty.");
  }

  @Test
  void loadRow_saysThatResultsWerePartial() throws IOException {
    publish(
        "full-load",
        "0.10",
        Figure.of("Heliograph", "slowest median", Double.NaN, "s"),
        Figure.of("Heliograph", "failed requests", 0, "loads"),
        Figure.of("Heliograph", "incomplete results", 7, "loads"));

    assertThat(new ReadmeTable(copy).readme())
        .contains(
            "no time was measured for the slowest page;", "failed page loads: 0; partial: 7 |");
  }

  @Test
  void chart_hasADotPerQuery_andTheTableTheirMean() throws IOException {
    publish(
        "first-queries-kubernetes-held-out",
        "0.10",
        Figure.of("Peer", "a < b", 1, "ms"),
        Figure.of("speedup", "a < b", 0.5, Figure.RATIO),
        Figure.of("speedup", "rare", 32, Figure.RATIO),
        Figure.of("speedup", "geometric mean", 4, Figure.RATIO));

    assertThat(new ReadmeTable(copy).readme()).contains("series | **4.00x** the speed");
    assertThat(new ReadmeTable(copy).chart().lines().filter(line -> line.contains("cy='48'")))
        .satisfiesExactly(
            slower -> assertThat(slower).contains("cx='295'", "a &lt; b"),
            beyondTheAxis -> assertThat(beyondTheAxis).contains("cx='675'"));
  }

  @Test
  void queryRow_withoutAPeer_claimsNoSpeedup() throws IOException {
    publish("first-queries-kubernetes-held-out", "0.10", Figure.of("Heliograph", "first", 1, "ms"));

    assertThat(new ReadmeTable(copy).readme()).contains("series | n/a the speed");
  }

  private void publish(String name, String load, Figure... figures) throws IOException {
    RunEnvironment run =
        new RunEnvironment(
            List.of(
                new Fact("date", "2027-01-02T03:04:05Z"),
                new Fact("commit", "0123456789ab-dirty"),
                new Fact("CPU", "Abacus"),
                new Fact("cores", "2"),
                new Fact("load average before", load)));
    List<Section> sections = List.of(new Section("logs", List.of(figures), List.of()));
    ResultFiles.write(new Result(name, name, run, sections), copy.resolve(ReadmeTable.RESULTS));
  }
}

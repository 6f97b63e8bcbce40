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
        .isEqualTo(ReadmeTable.updated(Repository.resolve("")));
  }

  @Test
  void ingestRow_hasUnfavourableAndMissingFigures_andFlagsABusyMachine() throws IOException {
    publish(
        "ingest-logs",
        "1.95",
        Figure.of("Heliograph", "CPU per item", 13.64, "µs"),
        Figure.of("Heliograph", "disk per item, after the stop", 48, "B"),
        Figure.of("Heliograph", "peak RSS", 708, "MB"),
        Figure.of("Peer", "CPU per item", Double.NaN, "µs"),
        Figure.of("Peer", "peak RSS", 292, "MB"));

    assertThat(ReadmeTable.updated(copy))
        .contains(
            "ingest-logs.md) | 13.6 µs CPU, 48.0 B disk, 708 MB memory"
                + " | Peer: n/a CPU, n/a disk, 292 MB memory"
                + " | 2 cores of Abacus, 2027-01-02, 01234567-dirty, busy (load 1.95) |\n");
  }

  @Test
  void queryRow_countsTheSlowerQueries() throws IOException {
    publish(
        "queries-logs",
        "0.10",
        Figure.of("Peer", "first", 1, "ms"),
        Figure.of("Peer CPU", "first", 1, "ms"),
        Figure.of("speedup", "first", 0.5, Figure.RATIO),
        Figure.of("speedup", "second", 8, Figure.RATIO),
        Figure.of("speedup", "geometric mean", 2, Figure.RATIO));

    assertThat(ReadmeTable.updated(copy))
        .contains(
            "queries-logs.md) | speedup 2.00, from 0.500 to 8.00; slower in 1 of 2 queries | Peer"
                + " | 2 cores of Abacus, 2027-01-02, 01234567-dirty |\n");
  }

  @Test
  void queryRow_withoutAPeer_claimsNoSpeedup() throws IOException {
    publish("queries-logs", "0.10", Figure.of("Heliograph", "first", 1, "ms"));

    assertThat(ReadmeTable.updated(copy)).contains("queries-logs.md) | not compared | none ran |");
  }

  @Test
  void rowAppears_onlyWithItsResult() throws IOException {
    Files.deleteIfExists(copy.resolve(ReadmeTable.RESULTS).resolve("spike.json"));
    assertThat(ReadmeTable.updated(copy)).doesNotContain("spike.md) |");

    publish("spike", "0.10", Figure.of("Heliograph", "lost", 512, "items"));
    assertThat(ReadmeTable.updated(copy))
        .contains("spike.md) | lost: 512 items; failed requests: n/a;");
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

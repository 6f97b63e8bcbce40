package io.heliograph.bench.series;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.bench.result.Section;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SeriesBenchTest {

  /** With so few series it shows that everything runs, and nothing else: heap may even shrink. */
  @Test
  @Tag("slow")
  void bench_withFewSeries_hasAllFigures(@TempDir Path directory) {
    List<Section> sections = new SeriesBench(directory, 2_000).run();
    assertThat(sections).hasSize(4);
    assertThat(sections)
        .flatExtracting(Section::figures)
        .allSatisfy(figure -> assertThat(figure.value()).as(figure.measure()).isFinite());
  }
}

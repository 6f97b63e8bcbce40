package io.heliograph.retention;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.retention.PageSamples.Cell;
import io.heliograph.retention.PageSamples.Periods;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.Seeds;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PagePreviewTest {

  private static final int SECONDS = 24_000;

  /** Traffic follows a daily curve, and a job matches in the first seconds of every 1,000. */
  @ParameterizedTest
  @CsvSource({"24, 0.15", "8, 0.28"})
  void confidenceInterval_ofASample_usuallyContainsTheTrueCount(int windows, double errorMax) {
    SplittableRandom random = Seeds.random("PagePreviewTest");
    int covered = 0;
    for (int round = 0; round < 100; round++) {
      long[] rows = new long[SECONDS];
      long[] matches = new long[SECONDS];
      int phase = random.nextInt(1_000);
      for (int second = 0; second < SECONDS; second++) {
        rows[second] = 150 + Math.round(100 * Math.sin(second / 4_000.0));
        matches[second] = (second + phase) % 1_000 < 300 ? rows[second] / 2 : random.nextInt(20);
      }
      Volume volume = new Volume(LongStream.of(rows).sum(), 1_000_000, new TimeRange(0, SECONDS));
      List<List<Cell>> sample =
          PagePreview.windows(volume.stored(), 0.02).stream()
              .limit(windows)
              .map(it ->
                  List.of(cell(1, sum(matches, it)), cell(7, sum(rows, it) - sum(matches, it))))
              .toList();

      Preview.Effect effect = new PagePreview.Estimator(sample, volume).effect();

      Preview.Amount found = effect.shortened();
      assertThat(effect.examined() * PagePreview.WINDOWS / windows).isBetween(0.015, 0.025);
      assertThat(found.error()).isLessThan(errorMax * volume.items());
      covered += Math.abs(found.items() - LongStream.of(matches).sum()) <= found.error() ? 1 : 0;
    }
    assertThat(covered).isGreaterThanOrEqualTo(88);
  }

  private static double sum(long[] counts, TimeRange window) {
    return (double)
        Arrays.stream(counts, (int) window.startUnixNanos(), (int) window.endUnixNanos()).sum();
  }

  private static Cell cell(long afterNanos, double rows) {
    return new Cell(new Periods(7, afterNanos, false), rows, rows, 40 * rows);
  }
}

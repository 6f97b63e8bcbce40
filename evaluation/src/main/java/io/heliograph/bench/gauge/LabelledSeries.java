package io.heliograph.bench.gauge;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * A real series with manually labelled anomalies. Its arrays must not be modified.
 *
 * @param source the publisher
 * @param half {@code tune} or {@code held-out}; models are developed without the held-out data
 */
@SuppressWarnings("ArrayRecordComponent")
public record LabelledSeries(
    String source, String half, long[] unixSeconds, double[] values, boolean[] isWrong) {

  private static final String ARCHIVE = "data/detection/real.tar.zst";

  /**
   * Reads all series in the third-party data, sorted by name. Returns an empty list if the data is
   * absent.
   *
   * @param work an empty directory
   */
  public static List<LabelledSeries> read(Path thirdParty, Path work)
      throws IOException, InterruptedException {
    Path archive = thirdParty.resolve(ARCHIVE);
    if (!Files.exists(archive)) {
      return List.of();
    }
    int status =
        new ProcessBuilder("tar", "--zstd", "-C", work.toString(), "-xf", archive.toString())
            .inheritIO()
            .start()
            .waitFor();
    if (status != 0) {
      throw new IOException(archive + ": tar ended with " + status + " (expected: 0)");
    }
    try (Stream<Path> files = Files.walk(work)) {
      return files
          .filter(file -> file.toString().endsWith(".csv"))
          .sorted()
          .map(LabelledSeries::of)
          .toList();
    }
  }

  private static LabelledSeries of(Path file) {
    try {
      return of(file.getFileName().toString().split("__", 2)[0], Files.readString(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Parses a header line that names the split, followed by {@code epoch,value,label} lines. */
  static LabelledSeries of(String source, String text) {
    List<String> lines = text.lines().toList();
    String[][] rows = lines.stream().skip(1).map(line -> line.split(",")).toArray(String[][]::new);
    boolean[] isWrong = new boolean[rows.length];
    for (int i = 0; i < rows.length; i++) {
      isWrong[i] = rows[i][2].equals("1");
    }
    return new LabelledSeries(
        source,
        lines.getFirst().replace("# ", ""),
        Arrays.stream(rows).mapToLong(row -> Long.parseLong(row[0])).toArray(),
        Arrays.stream(rows).mapToDouble(row -> Double.parseDouble(row[1])).toArray(),
        isWrong);
  }

  /** Returns the median interval between values. */
  int stepSeconds() {
    long[] steps = new long[unixSeconds.length - 1];
    for (int i = 0; i < steps.length; i++) {
      steps[i] = unixSeconds[i + 1] - unixSeconds[i];
    }
    Arrays.sort(steps);
    return (int) Math.max(1, steps[steps.length / 2]);
  }
}

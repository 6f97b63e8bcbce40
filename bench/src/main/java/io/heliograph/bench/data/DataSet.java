package io.heliograph.bench.data;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * A directory with the requests of every signal.
 *
 * @param directory the directory
 * @param origin the generator and seed, as shown in results
 */
public record DataSet(Path directory, String origin) {

  /**
   * The event time that a data set covers. It ends now, so that no server rejects it as too old.
   */
  static final Duration SPAN = Duration.ofMinutes(30);

  /** Generates a data set in a directory that has none. */
  public static DataSet make(Otlpload otlpload, Path directory, DataSetSize size, long seed)
      throws IOException, InterruptedException {
    otlpload.run(
        List.of(
            "gen",
            "-seed=" + seed,
            "-traces=" + size.traces(),
            "-logs=" + size.logRecords(),
            "-series=" + size.series(),
            "-samples-per-series=" + size.pointsOfSeries(),
            "-batch=" + size.requestItems(),
            "-metric-batch=" + size.requestItems(),
            "-batch-delay=" + SPAN.toSeconds() + "s",
            "-out=" + directory));
    return new DataSet(directory, "otlpload, seed " + seed);
  }

  /** The requests of one signal. */
  public RequestFile open(Signal signal) throws IOException {
    return RequestFile.open(signal, directory.resolve(nameOf(signal) + ".bin"));
  }

  /** A signal's name in files and options, such as {@code traces}. */
  public static String nameOf(Signal signal) {
    return signal.name().toLowerCase(Locale.ROOT);
  }
}

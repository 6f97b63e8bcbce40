package io.heliograph.server.spanmetrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.file.StorageUnavailableException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The progress of the span metrics backfill. Stored as a small text file: one line with the end of
 * the backfill range, and one per tenant with the time up to which its spans have metrics.
 * Immutable.
 *
 * @param endUnixNanos the time from which the metric store counts spans itself
 * @param reached for each tenant, the time up to which its spans have metrics
 */
record BackfillProgress(long endUnixNanos, Map<String, Long> reached) {

  /** The file name in the data directory. */
  static final String FILE = "span-history";

  /** No tenant has this name. */
  private static final String END = "*";

  BackfillProgress {
    reached = Map.copyOf(reached);
  }

  BackfillProgress with(String tenant, long unixNanos) {
    Map<String, Long> next = new TreeMap<>(reached);
    next.put(tenant, unixNanos);
    return new BackfillProgress(endUnixNanos, next);
  }

  /** The time up to which a tenant's spans have metrics; 0 if none have. */
  long reached(String tenant) {
    return reached.getOrDefault(tenant, 0L);
  }

  /** Empty before the first start. */
  static Optional<BackfillProgress> read(Path directory) {
    Path file = directory.resolve(FILE);
    try {
      if (!Files.exists(file)) {
        return Optional.empty();
      }
      Map<String, Long> times = new TreeMap<>();
      for (String line : Files.readAllLines(file, UTF_8)) {
        String[] words = line.split(" ", 2);
        times.put(words[0], Long.parseLong(words[words.length - 1]));
      }
      Long end = times.remove(END);
      if (end == null) {
        throw new NumberFormatException("the end time is missing");
      }
      return Optional.of(new BackfillProgress(end, times));
    } catch (NumberFormatException e) {
      throw new CorruptFileException(file, 0, "corrupt progress file: " + e.getMessage());
    } catch (IOException e) {
      throw new StorageUnavailableException(
          "cannot read span metrics backfill progress: " + file, e);
    }
  }

  void write(Path directory) {
    Map<String, Long> times = new TreeMap<>(reached);
    times.put(END, endUnixNanos);
    String text =
        times.entrySet().stream()
            .map(time -> time.getKey() + " " + time.getValue() + "\n")
            .collect(joining());
    try {
      DurableFiles.writeAtomically(directory.resolve(FILE), ByteBuffer.wrap(text.getBytes(UTF_8)));
    } catch (IOException e) {
      throw new StorageUnavailableException(
          "cannot write span metrics backfill progress: " + directory.resolve(FILE), e);
    }
  }
}

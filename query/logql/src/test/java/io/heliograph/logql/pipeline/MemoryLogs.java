package io.heliograph.logql.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.SeriesText;
import io.heliograph.storage.budget.MemoryBudget;
import io.heliograph.storage.budget.SearchBudget;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/** Lines in memory, oldest first. It shows all that are in range, whether they match or not. */
public final class MemoryLogs implements LogSource {

  private final List<LogLine> lines;
  private final List<Request> requests = new ArrayList<>();
  private int shown;

  public MemoryLogs(List<LogLine> lines) {
    this.lines = new ArrayList<>(lines);
  }

  /**
   * Adds a line.
   *
   * @param labels of its stream, such as <code>{app="a"}</code>
   */
  public MemoryLogs with(long unixSeconds, String labels, String text) {
    lines.add(
        new LogLine(
            unixSeconds * 1_000_000_000,
            text.getBytes(UTF_8),
            SeriesText.labels(labels),
            Labels.EMPTY));
    return this;
  }

  @Override
  public void read(Request request, Sink sink) {
    requests.add(request);
    for (LogLine line : request.isNewestFirst() ? lines.reversed() : lines) {
      boolean isInRange =
          line.unixNanos() >= request.startUnixNanos() && line.unixNanos() < request.endUnixNanos();
      if (isInRange) {
        shown++;
        if (!sink.accept(line)) {
          return;
        }
      }
    }
  }

  /** What was asked for. */
  public List<Request> requests() {
    return requests;
  }

  /** How many lines were shown. */
  public int shown() {
    return shown;
  }

  /** What bounds nothing, long ago. */
  public static Execution execution() {
    return new Execution(
        SearchBudget.unlimited(new MemoryBudget(1L << 30), System::nanoTime),
        InstantSource.fixed(Instant.EPOCH));
  }
}

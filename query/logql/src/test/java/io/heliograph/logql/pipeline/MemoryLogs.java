package io.heliograph.logql.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.base.process.MemoryBudget;
import io.heliograph.logql.page.LineAccumulator;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.SeriesText;
import io.heliograph.storage.budget.SearchBudget;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Lines in memory, oldest first. An aggregation gets them in pages that overlap in time, and its
 * accumulators are merged in random order.
 */
public final class MemoryLogs implements LogSource {

  private static final int PAGES = 4;

  private final List<LogLine> lines;
  private final List<Request> requests = new ArrayList<>();
  private int shown;

  public MemoryLogs(List<LogLine> lines) {
    this.lines = new ArrayList<>(lines);
  }

  /**
   * Adds a line.
   *
   * @param labels the labels of the line's stream, such as <code>{app="a"}</code>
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
  public void read(Request request, Supplier<LineSelector> selectors, Sink sink) {
    requests.add(request);
    MemoryPage page = new MemoryPage(lines, IntStream.range(0, lines.size()).toArray());
    int[] rows = selectors.get().select(page, page.rowsIn(request)).toArray();
    for (int i = 0; i < rows.length; i++) {
      shown++;
      if (!sink.accept(lines.get(rows[request.isNewestFirst() ? rows.length - 1 - i : i]))) {
        return;
      }
    }
  }

  @Override
  public <A extends LineAccumulator<A>> A aggregate(Request request, Supplier<A> accumulators) {
    requests.add(request);
    SplittableRandom random = new SplittableRandom(request.startUnixNanos());
    List<A> workers = Stream.generate(accumulators).limit(random.nextInt(1, 4)).toList();
    int[] pageOfLine = random.ints(lines.size(), 0, PAGES).toArray();
    for (int number = 0; number < PAGES; number++) {
      int wanted = number;
      int[] indexes =
          IntStream.range(0, lines.size()).filter(i -> pageOfLine[i] == wanted).toArray();
      new MemoryPage(lines, indexes).addTo(workers.get(random.nextInt(workers.size())), request);
    }
    workers.stream().skip(1).forEach(workers.getFirst()::merge);
    return workers.getFirst();
  }

  /** The recorded requests. */
  public List<Request> requests() {
    return requests;
  }

  /** How many lines were shown. */
  public int shown() {
    return shown;
  }

  /** An execution without limits, whose current time is far in the past. */
  public static PipelineExecution execution() {
    return new PipelineExecution(
        SearchBudget.unlimited(new MemoryBudget(1L << 30), System::nanoTime),
        InstantSource.fixed(Instant.EPOCH));
  }
}

package io.heliograph.bench;

import io.heliograph.bench.data.DataSet;
import io.heliograph.bench.data.DataSetSize;
import io.heliograph.bench.history.DayBench;
import io.heliograph.bench.history.ManyPartitionsBench;
import io.heliograph.bench.history.WeekBench;
import io.heliograph.bench.result.RunEnvironment;
import io.heliograph.bench.result.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures reads of evicted partitions. */
@Command(
    name = "history",
    description =
        "Evicted partitions behind a simulated network: a trace by ID, a search of a day, the pages over a week.",
    mixinStandardHelpOptions = true)
final class HistoryCommand implements Callable<Integer> {

  /** About a million spans, and as many log records. */
  private static final DataSetSize PASS = new DataSetSize(35_000, 1_000_000, 20, 1);

  @Mixin private BenchOptions options = new BenchOptions();

  @Option(
      names = "--partitions",
      paramLabel = "N",
      description = "number of partitions to search (10000)")
  private int partitions = 10_000;

  @Option(names = "--millions", paramLabel = "N", description = "millions of spans in the day (8)")
  private int millions = 8;

  @Option(
      names = "--hours",
      paramLabel = "N",
      description = "hours with a partition per minute (168)")
  private int hours = 168;

  @Option(names = "--week-only", description = "measure only the pages over these hours")
  private boolean isWeekOnly;

  @Override
  public Integer call() throws Exception {
    List<Section> sections = new ArrayList<>();
    RunEnvironment runEnvironment;
    if (isWeekOnly) {
      options.markPartial();
      runEnvironment = options.runEnvironment("built-in generator, seed " + options.seed());
    } else {
      DataSet data = options.dataSet(PASS);
      runEnvironment = options.runEnvironment(data.origin());
      sections.addAll(new DayBench(options.workDirectory("history-day")).run(data, millions));
      ManyPartitionsBench many =
          new ManyPartitionsBench(options.workDirectory("history-many"), options.seed());
      sections.add(many.run(options.isQuick() ? 200 : partitions));
    }
    int minutes = 60 * (options.isQuick() ? 4 : hours);
    sections.addAll(
        new WeekBench(options.workDirectory("history-week"), options.seed(), minutes).run());
    options.write("history", "History in an object store", runEnvironment, sections);
    return 0;
  }
}

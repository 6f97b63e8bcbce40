package io.heliograph.bench;

import io.heliograph.bench.data.DataSet;
import io.heliograph.bench.data.RequestItemCount;
import io.heliograph.bench.growth.GrowthBench;
import io.heliograph.bench.result.RunEnvironment;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** Measures one store at several sizes. */
@Command(
    name = "growth",
    description = {
      "Cost per item and query latency with 1, 10 and 100 million items.",
      "Takes hours and about 20 GB; sizes that do not fit on the disk are skipped."
    },
    mixinStandardHelpOptions = true)
final class GrowthCommand implements Callable<Integer> {

  private static final List<RequestItemCount> ITEMS =
      List.of(
          RequestItemCount.parse("1M"),
          RequestItemCount.parse("10M"),
          RequestItemCount.parse("100M"));
  private static final List<RequestItemCount> QUICK_ITEMS =
      List.of(RequestItemCount.parse("30k"), RequestItemCount.parse("300k"));
  private static final int READS = 2_000;
  private static final int QUICK_READS = 50;

  /** Parses a count such as {@code 10M}. */
  static final class ItemsConverter implements ITypeConverter<RequestItemCount> {
    @Override
    public RequestItemCount convert(String value) {
      try {
        return RequestItemCount.parse(value);
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(e.getMessage());
      }
    }
  }

  @Mixin private BenchOptions options = new BenchOptions();

  @Mixin private SignalOption signals = new SignalOption();

  @Option(
      names = "--items",
      paramLabel = "N",
      split = ",",
      converter = ItemsConverter.class,
      description = "item counts at which the store is measured (1M,10M,100M)")
  private List<RequestItemCount> items = List.of();

  @Override
  public Integer call() throws Exception {
    DataSet data = options.dataSet();
    RunEnvironment runEnvironment = options.runEnvironment(data.origin());
    GrowthBench bench =
        new GrowthBench(
            BenchOptions.server(),
            data,
            options.workDirectory("growth"),
            sizes(),
            options.isQuick() ? QUICK_READS : READS);
    options.writeEach(
        "growth",
        "How cost grows with the number of items",
        runEnvironment,
        bench.run(signals.selected()));
    return 0;
  }

  private List<RequestItemCount> sizes() {
    if (items.isEmpty()) {
      return options.isQuick() ? QUICK_ITEMS : ITEMS;
    }
    return items.stream().sorted().distinct().toList();
  }
}

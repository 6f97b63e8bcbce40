package io.heliograph.query.series;

import io.heliograph.metricstore.copy.SeriesCopies;
import io.heliograph.metricstore.copy.SeriesCopyBatch;
import io.heliograph.metricstore.read.ReadStatistics;
import io.heliograph.metricstore.read.SeriesCopier;
import io.heliograph.metricstore.read.SeriesScan;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * A message of a stream that copies series to another shard.
 *
 * @param statistics the read statistics; present only in the last message
 */
public record CopiedSeries(Optional<SeriesCopyBatch> batch, Optional<ReadStatistics> statistics) {

  /** Sends the series that {@code selection} copies, or as many as the budget allows. */
  static void send(
      SeriesScan scan,
      BiConsumer<SeriesScan, SeriesCopier> selection,
      Consumer<CopiedSeries> sink) {
    SeriesCopier copier =
        scan.copier(batch -> sink.accept(new CopiedSeries(Optional.of(batch), Optional.empty())));
    scan.untilBudgetEnds(() -> selection.accept(scan, copier));
    copier.flush();
    sink.accept(new CopiedSeries(Optional.empty(), Optional.of(scan.statistics())));
  }

  void addTo(SeriesCopies copies) {
    batch.ifPresent(copies::add);
    statistics.ifPresent(read -> copies.warn(read.warnings()));
  }
}

package io.heliograph.metricstore.state;

import io.heliograph.metricstore.block.BlockKind;
import io.heliograph.metricstore.block.BlockReader;
import io.heliograph.metricstore.block.BlockWriter;
import io.heliograph.metricstore.head.Generation;
import io.heliograph.metricstore.head.Generation.Frozen;
import io.heliograph.metricstore.head.KnownSeries;
import io.heliograph.metricstore.manifest.LogState;
import io.heliograph.metricstore.series.PointReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Writes frozen points to increments. Confined to the compaction thread. */
public final class Checkpointer {

  private final BlockCatalog catalog;
  private final PointReader reader = new PointReader();

  public Checkpointer(BlockCatalog catalog) {
    this.catalog = catalog;
  }

  /** A frozen buffer and the increment that it was written to. */
  private record Written(Tenant tenant, Generation generation, Frozen frozen, OpenBlock block) {}

  /**
   * Writes the frozen buffers and publishes them with the log state. On failure they all stay
   * frozen, and the next call writes them to new files.
   *
   * @param sequence sequence number of the last batch of points to write
   * @param log the log state that corresponds to that batch
   */
  public void run(long sequence, LogState log) {
    List<Written> written = new ArrayList<>();
    try {
      for (Tenant tenant : catalog.tenants()) {
        for (GenerationView view : tenant.view().generations()) {
          for (Frozen frozen : view.frozen()) {
            if (frozen.sequence() <= sequence) {
              OpenBlock block = write(tenant, view, frozen);
              written.add(new Written(tenant, view.generation(), frozen, block));
            }
          }
        }
      }
      if (!written.isEmpty() || !log.positions().equals(catalog.log().positions())) {
        publish(written, log);
      }
    } catch (RuntimeException e) {
      // The manifest may have been published anyway, so the files must stay until a restart.
      written.forEach(each -> each.block().reader().release());
      throw e;
    }
  }

  /** Makes the increments visible, also to reads in progress that use the frozen points. */
  private void publish(List<Written> written, LogState log) {
    // A merge may replace an increment as soon as it is in the catalog.
    written.forEach(each -> each.block().reader().retain());
    try {
      catalog.commit(edits(written), log);
      written.forEach(each -> each.generation().moved(each.frozen(), each.block().reader()));
    } finally {
      written.forEach(each -> each.block().reader().release());
    }
  }

  private static Map<Tenant, UnaryOperator<TenantView>> edits(List<Written> written) {
    Map<Tenant, UnaryOperator<TenantView>> edits = new LinkedHashMap<>();
    for (Written each : written) {
      UnaryOperator<TenantView> edit =
          view -> view.edit(each.generation(), old -> old.withWritten(each.frozen(), each.block()));
      UnaryOperator<TenantView> before = edits.get(each.tenant());
      edits.put(each.tenant(), before == null ? edit : view -> edit.apply(before.apply(view)));
    }
    return edits;
  }

  private OpenBlock write(Tenant tenant, GenerationView view, Frozen frozen) {
    Generation generation = view.generation();
    KnownSeries known = generation.knownSeries();
    long file = catalog.newFile();
    Path path = BlockCatalog.path(tenant, file);
    try (var _ = MergeMemory.ofCheckpoint(known.seriesCount(), frozen.count());
        BlockWriter writer = BlockWriter.create(path, BlockKind.INCREMENT, frozen.sequence())) {
      generation.forEachSeries(
          frozen, reader, (points, series) -> writer.add(series, known.ordinals(series), points));
      writer.define(frozen.definitions());
      writer.finishIncrement();
    }
    return OpenBlock.of(tenant.name(), file, BlockReader.open(path, catalog.cache()), view.frames())
        .of(generation.number(), 0);
  }
}

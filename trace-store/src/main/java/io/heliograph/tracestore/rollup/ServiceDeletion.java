package io.heliograph.tracestore.rollup;

import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.rollup.DeletableSummaries;
import io.heliograph.storage.rollup.FrozenDeletion;
import io.heliograph.storage.rollup.PageSlices;
import io.heliograph.storage.rollup.Rollup;
import io.heliograph.storage.rollup.SliceDeletion;
import io.heliograph.tracestore.page.PageSums;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.red.GraphNode;
import io.heliograph.tracestore.red.KeyDeletion;
import io.heliograph.tracestore.red.Red;
import io.heliograph.tracestore.red.RedKey;
import io.heliograph.tracestore.red.RedSink;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Applies a deletion to a frozen service rollup. Confined to one thread. */
final class ServiceDeletion implements DeletableSummaries<ServiceSums> {

  /** Replaces a key that has lost all its cells, so that the other keys keep their numbers. */
  private static final RedKey UNUSED =
      new RedKey.Calls("", GraphNode.NONE, GraphNode.NONE, GraphNode.NONE, false, "");

  private final RollupKeys keys;
  private final boolean hasNamespaces;
  private final BitSet used = new BitSet();

  private ServiceDeletion(ServiceHeader header) {
    this.keys = new RollupKeys(header.keys());
    this.hasNamespaces = header.hasNamespaces();
  }

  static Rollup<ServiceHeader> apply(Rollup<ServiceHeader> rollup, FrozenDeletion deletion) {
    ServiceDeletion editor = new ServiceDeletion(rollup.header());
    Rollup<ServiceHeader> edited = deletion.edit(rollup, ServiceSums.SUMMARIES, editor);
    List<RedKey> keys =
        IntStream.range(0, editor.used.length())
            .mapToObj(number -> editor.used.get(number) ? editor.keys.list().get(number) : UNUSED)
            .toList();
    return edited.withHeader(rollup.header().with(rollup.header().generation(), keys));
  }

  @Override
  public void summarize(PageReader page, PageSlices<ServiceSums> slices) {
    PageSums sums = new PageSums(new SpanPage(page));
    slices.forEach((rows, slice) -> {
      for (RedTable table : RedTable.values()) {
        table.add(
            sums,
            rows,
            key ->
                series(
                    slice.cells(table),
                    keys.number(hasNamespaces ? key : key.withoutNamespaces())));
      }
    });
  }

  private static RedSink.Series series(Cells cells, int key) {
    return (_, weight, isError, nanos) -> cells.count(key, weight, isError, nanos);
  }

  @Override
  public boolean delete(ServiceSums sums, ServiceSums deleted, SliceDeletion deletion) {
    boolean isChanged = false;
    for (RedTable table : RedTable.values()) {
      isChanged |= delete(sums.cells(table), Cells.decode(deleted.cells(table).encode()), deletion);
    }
    return isChanged;
  }

  private boolean delete(Cells table, Map<Integer, Red> deleted, SliceDeletion deletion) {
    Map<Integer, Red> before = Cells.decode(table.encode());
    SortedMap<Integer, Red> cells = new TreeMap<>();
    before.forEach((number, red) -> {
      Red subtracted = deleted.get(number);
      if (subtracted == null || red.subtract(subtracted)) {
        KeyDeletion.apply(keys.list().get(number), deletion)
            .ifPresent(
                key -> cells.computeIfAbsent(keys.number(key), _ -> new Red(_ -> {})).include(red));
      }
    });
    table.set(cells);
    cells.keySet().forEach(used::set);
    return !deleted.isEmpty() || !cells.keySet().equals(before.keySet());
  }
}

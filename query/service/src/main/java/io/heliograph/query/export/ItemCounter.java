package io.heliograph.query.export;

import io.heliograph.base.warning.Warning;
import io.heliograph.storage.index.PageSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Counts items, and proposes the times at which slices start. Confined to one thread. */
final class ItemCounter implements ItemSink {

  /**
   * @param sliceStarts in Unix nanoseconds, ascending and positive
   */
  record Result(long itemCount, List<Long> sliceStarts, List<Warning> warnings) {}

  private final int sliceItems;
  private final List<Long> sliceStarts = new ArrayList<>();
  private long itemCount;
  private long countAtSliceStart;
  private long latestUnixNanos;

  ItemCounter(int sliceItems) {
    this.sliceItems = sliceItems;
  }

  @Override
  public void add(long firstUnixNanos, int count, Consumer<BatchWriter> encoder) {
    if (firstUnixNanos > latestUnixNanos) {
      latestUnixNanos = firstUnixNanos;
      if (itemCount - countAtSliceStart >= sliceItems) {
        sliceStarts.add(firstUnixNanos);
        countAtSliceStart = itemCount;
      }
    }
    itemCount += count;
  }

  @Override
  public boolean addUnopened(PageSummary page) {
    add(page.minTimeUnixNanos(), page.rowCount(), _ -> {});
    return true;
  }

  Result result(List<Warning> warnings) {
    return new Result(itemCount, sliceStarts, warnings);
  }
}

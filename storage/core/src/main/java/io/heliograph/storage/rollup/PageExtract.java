package io.heliograph.storage.rollup;

import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/** The values that one kind has read from a page, ready to be added to slices. Immutable. */
final class PageExtract<S> {

  private final List<BiConsumer<RowSet, S>> adders = new ArrayList<>();
  private final LongColumn times;
  private long heldBytes;

  /**
   * @param times the times of the rows, which must not refer to the page
   */
  PageExtract(RollupKind<S> kind, PageReader page, LongColumn times) {
    this.times = times;
    kind.summarize(
        page,
        new PageSlices<>() {
          @Override
          public void forEach(BiConsumer<RowSet, S> adder) {
            adders.add(adder);
          }

          @Override
          public void holds(long sizeBytes) {
            heldBytes += sizeBytes;
          }
        });
  }

  long heldBytes() {
    return heldBytes;
  }

  void addTo(SliceBuilder<S> batch) {
    if (adders.isEmpty()) {
      return;
    }
    TimeGroups.forEach(
        RowSet.all(times.count()),
        times,
        batch::slotOf,
        (number, rows, first, last) -> {
          SliceBuilder.Slot<S> slot = batch.slot(number);
          slot.include(first);
          slot.include(last);
          slot.addRows(rows.count());
          adders.forEach(adder -> adder.accept(rows, slot.summary()));
        });
  }
}

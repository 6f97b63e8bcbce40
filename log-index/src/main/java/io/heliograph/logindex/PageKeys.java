package io.heliograph.logindex;

import io.heliograph.logindex.record.RecordPage;
import io.heliograph.logindex.search.MatchedPage;
import io.heliograph.storage.aggregate.Accumulator;
import io.heliograph.storage.attribute.AttributeColumns;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.attribute.LevelItems;
import io.heliograph.storage.count.KeyTypes;

/** Adds the attribute keys of pages to a set that all workers share. Thread-safe. */
record PageKeys(KeyTypes keys, boolean hidesNothing) implements Accumulator<MatchedPage, PageKeys> {

  @Override
  public void add(MatchedPage found) {
    RecordPage page = found.page();
    // A page of a sample can span days, so its other rows say nothing about the range.
    boolean isWhole = found.rows().isFull() || (hidesNothing && found.weights().isEmpty());
    for (Level level : RecordPage.LEVELS) {
      AttributeColumns attributes = page.attributes(level);
      synchronized (keys) {
        if (isWhole) {
          keys.addAll(level, attributes);
        } else {
          keys.add(level, attributes, page.items(level, LevelItems.ones(found.rows())));
        }
      }
    }
  }

  @Override
  public void merge(PageKeys other) {}
}

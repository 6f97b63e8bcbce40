package io.heliograph.storage.rollup;

import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.PageReader;

/** Finds the event times of a store's rows, by which its pages are selected. Thread-safe. */
public interface RowTimes {

  LongColumn of(PageReader page);
}

/**
 * Hash tables, counters and selection without an object per entry. They are on hot paths, where
 * HPPC's maps and Lucene's selector took a third to two thirds longer.
 *
 * <p>Starting points: {@link io.heliograph.storage.table.LongMap} for keys that are longs, {@link
 * io.heliograph.storage.table.LongNumbers} to number them in insertion order, {@link
 * io.heliograph.storage.table.SlotTable} for keys of any kind, which the owner stores.
 */
@NullMarked
package io.heliograph.storage.table;

import org.jspecify.annotations.NullMarked;

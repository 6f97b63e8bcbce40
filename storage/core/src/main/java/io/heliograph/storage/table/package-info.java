/**
 * Hash tables, counters and sorting without an object for each entry.
 *
 * <p>Starting points: {@link io.heliograph.storage.table.LongMap} for keys that are longs, {@link
 * io.heliograph.storage.table.LongNumbers} where they are numbered in the order in which they come,
 * {@link io.heliograph.storage.table.SlotTable} for keys of any kind, which its owner keeps.
 */
@NullMarked
package io.heliograph.storage.table;

import org.jspecify.annotations.NullMarked;

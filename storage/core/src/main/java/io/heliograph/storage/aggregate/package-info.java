/**
 * Aggregation over the columns of pages, on all cores, into partial results that merge in any
 * order.
 *
 * <p>Starting points: {@link io.heliograph.storage.aggregate.Aggregation} runs a scan into one
 * {@link io.heliograph.storage.aggregate.Accumulator} per worker. Within a page, {@link
 * io.heliograph.storage.aggregate.StepGrid} and {@link
 * io.heliograph.storage.aggregate.GroupNumbers} turn times and dictionary codes into array indexes.
 */
@NullMarked
package io.heliograph.storage.aggregate;

import org.jspecify.annotations.NullMarked;

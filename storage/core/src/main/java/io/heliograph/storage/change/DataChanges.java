package io.heliograph.storage.change;

import com.google.common.collect.ImmutableRangeSet;

/**
 * The changes of a tenant's data between two versions. Immutable.
 *
 * @param version the later one
 * @param times event times in Unix nanoseconds; covers every item that was added or removed
 * @param hasRemovals whether items may have been removed
 */
public record DataChanges(long version, ImmutableRangeSet<Long> times, boolean hasRemovals) {}

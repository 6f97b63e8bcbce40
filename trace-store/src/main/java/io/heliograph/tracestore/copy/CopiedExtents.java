package io.heliograph.tracestore.copy;

import java.util.List;

/**
 * The IDs and times of a source's traces that have the destination as another home. They let the
 * destination find its split traces by a hash join, without a lookup for each trace.
 *
 * @param source the shard's number
 * @param pages for each page, {@value #LONGS_PER_TRACE} numbers per trace: the high and low half of
 *     its ID, and the first start and last end of its spans in that page
 * @param nextOffset the log offset below which all of the source's spans have now been described
 * @param hasMore whether the source has spans at or above that offset
 */
public record CopiedExtents(int source, List<long[]> pages, long nextOffset, boolean hasMore) {

  public static final int LONGS_PER_TRACE = 4;
}

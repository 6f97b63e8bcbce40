package io.heliograph.tracestore.extract;

import io.heliograph.storage.filter.Filter;

/**
 * The spans of a trace that the reader of a join needs, wherever they start. Immutable.
 *
 * @param filter matches the needed spans
 * @param ambiguous all spans of a trace are needed if several needed spans match this filter
 * @param dependent unless no needed span matches this one
 * @param hasBounds whether the {@link BoundingSpans} are needed too. They never count as a match
 */
public record NeededSpans(Filter filter, Filter ambiguous, Filter dependent, boolean hasBounds) {

  public static final NeededSpans ALL =
      new NeededSpans(Filter.ALL, Filter.NONE, Filter.NONE, false);

  /** Whether all spans are needed, with their parents. */
  public boolean isAll() {
    return filter.equals(Filter.ALL) && !hasBounds;
  }
}

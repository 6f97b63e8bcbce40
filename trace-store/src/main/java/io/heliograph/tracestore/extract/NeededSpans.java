package io.heliograph.tracestore.extract;

import io.heliograph.storage.filter.Filter;
import java.util.Optional;

/**
 * The spans of a trace that the reader of a join needs, wherever they start. Immutable.
 *
 * @param filter matches the needed spans
 * @param ambiguous all spans of a trace are needed if several needed spans match this filter
 * @param dependent unless no needed span matches this one
 * @param hasBounds whether the {@link BoundingSpans} are needed too. They never count as a match
 * @param pairs if present, the join may omit the spans that are in no such pair
 */
public record NeededSpans(
    Filter filter, Filter ambiguous, Filter dependent, boolean hasBounds, Optional<Pairs> pairs) {

  /** The spans that match one filter, with their children that match the other. */
  public record Pairs(Filter parents, Filter children) {}

  public static final NeededSpans ALL =
      new NeededSpans(Filter.ALL, Filter.NONE, Filter.NONE, false);

  public NeededSpans(Filter filter, Filter ambiguous, Filter dependent, boolean hasBounds) {
    this(filter, ambiguous, dependent, hasBounds, Optional.empty());
  }

  public static NeededSpans ofPairs(Filter parents, Filter children) {
    return new NeededSpans(
        Filter.ALL, Filter.NONE, Filter.NONE, false, Optional.of(new Pairs(parents, children)));
  }

  /** Whether all spans are needed, with their parents. */
  public boolean isAll() {
    return filter.equals(Filter.ALL) && !hasBounds;
  }
}

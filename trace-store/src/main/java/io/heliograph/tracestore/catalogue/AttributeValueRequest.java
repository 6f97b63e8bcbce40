package io.heliograph.tracestore.catalogue;

import static com.google.common.base.Preconditions.checkArgument;

import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;

/**
 * A request for the values of a field.
 *
 * @param field an attribute with at least one level, or an intrinsic field
 * @param range range of span start times
 * @param filter selects the spans
 * @param contains substring that a value's string form must contain; empty for all values
 * @param limit maximum number of values, most frequent first, 1 to {@value #LIMIT_MAX}
 */
public record AttributeValueRequest(
    Field field, TimeRange range, Filter filter, String contains, int limit) {

  public static final int LIMIT_MAX = 1_000;

  public AttributeValueRequest {
    checkArgument(
        limit >= 1 && limit <= LIMIT_MAX, "limit: %s (expected: 1 to %s)", limit, LIMIT_MAX);
  }
}

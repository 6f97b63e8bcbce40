package io.heliograph.tracestore.catalogue;

import io.heliograph.storage.filter.Value;

/**
 * An attribute value and its frequency.
 *
 * @param value a string, integer, double, boolean or bytes
 * @param spanCount number of stored spans with the value
 */
public record AttributeValueCount(Value value, long spanCount) {}

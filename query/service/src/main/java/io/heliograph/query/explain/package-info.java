/**
 * Finds the attributes and other fields in which two sets of spans or log records differ.
 *
 * <p>Starting points: {@link io.heliograph.query.explain.Explanations} handles a request, {@code
 * ItemReading} samples the items, and {@link io.heliograph.query.explain.compare} counts and
 * compares their values.
 */
@NullMarked
package io.heliograph.query.explain;

import org.jspecify.annotations.NullMarked;

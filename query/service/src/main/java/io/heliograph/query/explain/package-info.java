/**
 * By which attributes and other fields two sets of spans, or of log records, differ.
 *
 * <p>Starting points: {@link io.heliograph.query.explain.Explanations} answers a request, {@code
 * ItemReading} samples the items, and {@link io.heliograph.query.explain.compare} counts and
 * compares their values.
 */
@NullMarked
package io.heliograph.query.explain;

import org.jspecify.annotations.NullMarked;

/**
 * Estimates and their 95 % confidence intervals, from a sample whose units have weights.
 *
 * <p>Starting point: {@link io.heliograph.storage.estimate.SampledSum}, which is confined to one
 * thread, and merges with those of other threads and shards.
 */
@NullMarked
package io.heliograph.storage.estimate;

import org.jspecify.annotations.NullMarked;

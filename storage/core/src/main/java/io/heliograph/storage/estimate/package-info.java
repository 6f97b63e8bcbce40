/**
 * Estimates and their 95 % confidence intervals, from a sample whose units have weights.
 *
 * <p>Starting points: {@link io.heliograph.storage.estimate.Estimation} decides when to estimate.
 * {@link io.heliograph.storage.estimate.SampledSum} is confined to one thread, and merges with
 * those of other threads and shards.
 */
@NullMarked
package io.heliograph.storage.estimate;

import org.jspecify.annotations.NullMarked;

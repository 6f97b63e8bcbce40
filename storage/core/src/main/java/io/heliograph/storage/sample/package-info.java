/**
 * A stored, weighted sample of each large tenant's spans or log records. A query over any time
 * range reads a bounded number of its rows. See docs/format/sample.md.
 *
 * <p>Starting points: {@link io.heliograph.storage.sample.StoredSamples} keeps the files up to date
 * on the thread of the rollups, and opens a {@link io.heliograph.storage.sample.Sample} for a
 * query. Each store implements {@link io.heliograph.storage.sample.Sampler}.
 */
@NullMarked
package io.heliograph.storage.sample;

import org.jspecify.annotations.NullMarked;

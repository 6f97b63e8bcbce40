/**
 * Finds the attributes and other fields in which two sets of spans or log records differ.
 *
 * <p>Starting points: {@link io.heliograph.analysis.explain.Explanations} handles a request. On
 * each shard, {@code ShardSample} chooses between the stored sample and the pages, and has {@code
 * ItemSampler} read the items. {@code MergedSample} adds their counts, and {@link
 * io.heliograph.analysis.explain.compare} counts and compares the values.
 */
@NullMarked
package io.heliograph.analysis.explain;

import org.jspecify.annotations.NullMarked;

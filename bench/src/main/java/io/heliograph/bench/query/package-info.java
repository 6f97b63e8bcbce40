/**
 * Query latency: queries derived from the data that was sent, and benchmarks for specific kinds of
 * query.
 *
 * <p>{@link io.heliograph.bench.query.Samples} selects the items to query, and {@link
 * io.heliograph.bench.query.ReadTimer} times the responses. Confined to one thread, except for the
 * workers that send hostile queries.
 */
@NullMarked
package io.heliograph.bench.query;

import org.jspecify.annotations.NullMarked;

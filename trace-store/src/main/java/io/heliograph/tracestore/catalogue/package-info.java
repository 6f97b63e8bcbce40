/**
 * Aggregates over all spans of a time range: services, operations, attribute keys and values with
 * counts, RED metrics (rate, errors, duration) per step, and the service graph.
 *
 * <p>Each page stores precomputed sums per operation and call, so the sums are replayed, sealed and
 * deleted with the page. Pages that are only partly in the time range are counted row by row. The
 * page index also has span counts per service.
 *
 * <p>A listing is confined to the thread that computes it.
 */
@NullMarked
package io.heliograph.tracestore.catalogue;

import org.jspecify.annotations.NullMarked;

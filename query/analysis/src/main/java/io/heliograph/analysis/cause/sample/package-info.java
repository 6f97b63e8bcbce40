/**
 * Reads the bounded samples of spans and log records that a root-cause analysis compares.
 *
 * <p>Starting points: {@link io.heliograph.analysis.cause.sample.SpanSampler} and {@link
 * io.heliograph.analysis.cause.sample.LogSampler}, which are thread-safe. They select items only by
 * timestamp and trace ID hash, so a sample does not depend on pages, replicas or shards. Only its
 * size can depend on the load.
 */
@NullMarked
package io.heliograph.analysis.cause.sample;

import org.jspecify.annotations.NullMarked;

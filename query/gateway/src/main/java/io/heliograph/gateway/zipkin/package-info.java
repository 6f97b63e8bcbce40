/**
 * Zipkin's API for queries, as its UI and Grafana use it, over spans of any origin.
 *
 * <p>Starting points: {@link io.heliograph.gateway.zipkin.ZipkinPaths} has the paths, {@link
 * io.heliograph.gateway.zipkin.ZipkinSpan} is what a span of OTLP looks like there; docs/zipkin.md
 * has the rules. Each request is answered by plain code on a virtual thread.
 */
@NullMarked
package io.heliograph.gateway.zipkin;

import org.jspecify.annotations.NullMarked;

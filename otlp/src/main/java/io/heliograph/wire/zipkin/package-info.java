/**
 * The mapping between Zipkin spans and OTLP spans, defined once for both directions: the receiver
 * uses it to write, and the gateway to read and search. docs/format/zipkin-mapping.md describes it.
 *
 * <p>Start at {@link io.heliograph.wire.zipkin.ZipkinKeys}.
 */
@NullMarked
package io.heliograph.wire.zipkin;

import org.jspecify.annotations.NullMarked;

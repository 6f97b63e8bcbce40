/**
 * Jaeger's query APIs over the stored traces.
 *
 * <p>Starting point: {@link io.heliograph.gateway.jaeger.JaegerApi}. The subpackage {@code rpc} has
 * the protobuf APIs, {@code ui} the JSON API of the Jaeger UI, and {@code traces} their shared
 * code.
 */
@NullMarked
package io.heliograph.gateway.jaeger;

import org.jspecify.annotations.NullMarked;

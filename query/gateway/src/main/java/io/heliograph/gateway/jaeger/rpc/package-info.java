/**
 * Jaeger's protobuf APIs: {@code api_v2}, {@code api_v3} (also over HTTP), and the remote storage
 * API.
 *
 * <p>Starting point: {@link io.heliograph.gateway.jaeger.rpc.JaegerServices}.
 */
@NullMarked
package io.heliograph.gateway.jaeger.rpc;

import org.jspecify.annotations.NullMarked;

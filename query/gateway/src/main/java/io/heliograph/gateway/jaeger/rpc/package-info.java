/**
 * Jaeger's APIs that are defined in protobuf: {@code api_v2}, {@code api_v3}, also as HTTP, and
 * what its query service asks a remote storage.
 *
 * <p>Starting point: {@link io.heliograph.gateway.jaeger.rpc.JaegerServices}.
 */
@NullMarked
package io.heliograph.gateway.jaeger.rpc;

import org.jspecify.annotations.NullMarked;

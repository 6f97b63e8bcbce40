/**
 * Jaeger's APIs for queries over the traces that are here.
 *
 * <p>Starting point: {@link io.heliograph.gateway.jaeger.JaegerApi}. Below it {@code rpc} has the
 * APIs that are defined in protobuf, {@code ui} the JSON of its page, {@code traces} what they
 * share.
 */
@NullMarked
package io.heliograph.gateway.jaeger;

import org.jspecify.annotations.NullMarked;

/**
 * From an HTTP request to a call of the gRPC API and back: parameters, answers, errors.
 *
 * <p>Starting points: {@link io.heliograph.gateway.bridge.CallBridge} makes the calls, {@link
 * io.heliograph.gateway.bridge.StreamFormat} is what a streamed answer looks like.
 */
@NullMarked
package io.heliograph.gateway.bridge;

import org.jspecify.annotations.NullMarked;

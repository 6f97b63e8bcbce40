/**
 * Translates between HTTP and the gRPC API: parameters, responses and errors.
 *
 * <p>Starting points: {@link io.heliograph.gateway.bridge.CallBridge} makes the calls, and {@link
 * io.heliograph.gateway.bridge.StreamFormat} formats streaming responses.
 */
@NullMarked
package io.heliograph.gateway.bridge;

import org.jspecify.annotations.NullMarked;

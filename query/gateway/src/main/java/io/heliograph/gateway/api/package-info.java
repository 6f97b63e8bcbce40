/**
 * Heliograph's own API over HTTP: every call as JSON, and short forms for browsers and curl.
 *
 * <p>Starting points: {@link io.heliograph.gateway.api.ApiGateway} and {@link
 * io.heliograph.gateway.api.ApiPaths}.
 */
@NullMarked
package io.heliograph.gateway.api;

import org.jspecify.annotations.NullMarked;

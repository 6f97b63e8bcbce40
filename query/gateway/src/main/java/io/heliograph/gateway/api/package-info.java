/**
 * Heliograph's native API over HTTP: every method as JSON, and REST routes ("short forms") for
 * browsers and curl.
 *
 * <p>Starting points: {@link io.heliograph.gateway.api.ApiGateway} and {@link
 * io.heliograph.gateway.api.ApiPaths}.
 */
@NullMarked
package io.heliograph.gateway.api;

import org.jspecify.annotations.NullMarked;

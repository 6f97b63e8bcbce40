/**
 * The native API as its {@code .proto} files declare it: services, methods, their options and
 * comments, and the fields of requests. Permissions, HTTP routes and the OpenAPI document are
 * derived from it.
 *
 * <p>Starting point: {@link io.heliograph.api.definition.ApiServices}. All types are immutable.
 */
@NullMarked
package io.heliograph.api.definition;

import org.jspecify.annotations.NullMarked;

/**
 * The native API as its {@code .proto} files declare it: services, methods, their options and
 * comments, and the fields of requests. Permissions, HTTP routes, the OpenAPI document and the
 * arguments of MCP tools are derived from it.
 *
 * <p>Starting point: {@link io.heliograph.api.definition.ApiServices}. All types are immutable.
 */
@NullMarked
package io.heliograph.api.definition;

import org.jspecify.annotations.NullMarked;

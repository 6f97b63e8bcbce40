/**
 * The server's own telemetry, produced with the OpenTelemetry SDK and stored in the server itself
 * under the tenant {@code _self}.
 *
 * <p>Starting point: {@link io.heliograph.server.telemetry.SelfTelemetry}. There is no feedback
 * loop: the exporters hand their bytes to the ingest log directly, and processing frames of {@code
 * _self} produces no telemetry.
 */
@NullMarked
package io.heliograph.server.telemetry;

import org.jspecify.annotations.NullMarked;

/**
 * The demo: a small trading system that is simulated in one process, instrumented with the
 * OpenTelemetry Java SDK, and exports its telemetry over OTLP.
 *
 * <p>Start with {@link io.heliograph.demo.Demo}. The package {@code simulation} provides simulated
 * time, {@code telemetry} each service's SDK, {@code platform} the infrastructure, and {@code
 * trading} the business logic.
 */
@NullMarked
package io.heliograph.demo;

import org.jspecify.annotations.NullMarked;

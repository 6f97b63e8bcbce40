/**
 * The OpenTelemetry SDK setup of the simulated services: one SDK and resource per service instance,
 * all using the simulation's clock.
 *
 * <p>Start with {@link io.heliograph.demo.telemetry.Telemetry}. {@link
 * io.heliograph.demo.telemetry.OtlpDestination} exports the data on the SDK's own threads. All
 * other code is called by the simulation's running process.
 */
@NullMarked
package io.heliograph.demo.telemetry;

import org.jspecify.annotations.NullMarked;

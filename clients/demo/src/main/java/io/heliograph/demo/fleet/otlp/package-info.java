/**
 * Encodes a simulated fleet as OTLP export requests, and adds the details that the simulation does
 * not need: attributes, log records and the kubelet's metrics.
 *
 * <p>Start with {@link io.heliograph.demo.fleet.otlp.FleetEncoder}, or with {@link
 * io.heliograph.demo.fleet.otlp.FleetExporter}, which also sends them. Both run on the caller's
 * thread.
 */
@NullMarked
package io.heliograph.demo.fleet.otlp;

import org.jspecify.annotations.NullMarked;

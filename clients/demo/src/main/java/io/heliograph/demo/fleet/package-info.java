/**
 * A seeded simulation of a large fleet, for the demo, benchmarks and tests.
 *
 * <p>Start with {@link io.heliograph.demo.fleet.Fleet}, which has the services and their calls, and
 * {@link io.heliograph.demo.fleet.FleetSimulation}, which adds pods, deploys, requests and faults.
 * The output is plain records; the subpackage {@code otlp} encodes them. Unlike the trading system,
 * the fleet uses no SDK, because it would need one for each of 5,000 pods. It starts no threads.
 */
@NullMarked
package io.heliograph.demo.fleet;

import org.jspecify.annotations.NullMarked;

/**
 * A discrete-event simulation: simulated time, sequential processes and resource pools.
 *
 * <p>Start with {@link io.heliograph.demo.simulation.Simulation}. Exactly one process runs at a
 * time, so neither this package nor the simulated services need locks. Other threads read only
 * {@link io.heliograph.demo.simulation.SimulationClock} and the counts of a {@link
 * io.heliograph.demo.simulation.Pool}.
 */
@NullMarked
package io.heliograph.demo.simulation;

import org.jspecify.annotations.NullMarked;

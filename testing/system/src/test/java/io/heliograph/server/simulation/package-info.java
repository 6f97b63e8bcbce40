/**
 * A simulation of the whole system: real servers on a clock that skips, random operations, and a
 * model of the data that must exist. See docs/internals/simulation.md.
 *
 * <p>Starting points: {@code Simulation} runs a sequence, {@code Generator} lists the operations,
 * and {@code Checks} verifies the invariants. One thread drives a run.
 */
@NullMarked
package io.heliograph.server.simulation;

import org.jspecify.annotations.NullMarked;

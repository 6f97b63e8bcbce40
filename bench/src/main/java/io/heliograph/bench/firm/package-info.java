/**
 * Gives one server everything that a large firm has, in each {@link
 * io.heliograph.bench.firm.Dimension} at once.
 *
 * <p>Start with {@link io.heliograph.bench.firm.FirmBench}. {@code Firm} sets up a server and keeps
 * sending on a thread of its own; {@code Outage}, {@code Growth} and {@code Ageing} measure it.
 */
@NullMarked
package io.heliograph.bench.firm;

import org.jspecify.annotations.NullMarked;

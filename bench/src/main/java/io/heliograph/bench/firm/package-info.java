/**
 * Gives one server everything that a large firm has, in each {@code Dimension} at once.
 *
 * <p>Start with {@link io.heliograph.bench.firm.Firm}, which sets up a server and keeps sending on
 * a thread of its own. {@link io.heliograph.bench.firm.Outage} measures it.
 */
@NullMarked
package io.heliograph.bench.firm;

import org.jspecify.annotations.NullMarked;

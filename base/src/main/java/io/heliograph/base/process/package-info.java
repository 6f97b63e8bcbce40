/**
 * How the process divides its memory and CPU. All classes are thread-safe.
 *
 * <p>Starting points: {@link io.heliograph.base.process.ProcessBudget} and {@link
 * io.heliograph.base.process.CpuPriority}.
 */
@NullMarked
package io.heliograph.base.process;

import org.jspecify.annotations.NullMarked;
